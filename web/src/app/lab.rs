//! The page's connection to the lab that served it. See docs/LAB.md.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use orrery_measure::ownership::Observed;
use orrery_session::{Edit, Follower, Session, SessionError};
use serde::Deserialize;

use crate::app::document::Document;
use crate::app::messages::{keys, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::app::{Open, notice};
use crate::platform::{browser, dom, http};
use crate::tools::{DrillStatus, LabDrill};
use crate::widgets::same::Same;

/// The steps and deadlines to simulate in one browser task.
const SLICE: u64 = 1_000;

pub struct Lab {
    token: Rc<str>,
    pub bootstrap_servers: String,
    pub drill: Option<(LabDrill, Cell<DrillStatus>)>,
    follower: RefCell<Follower>,
}

/// What has happened in the lab, as a scenario file.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Recording {
    pub text: String,
    pub complete: bool,
    pub ends_at: u64,
}

/// Replays the lab from its checkpoint up to the present.
pub async fn open(token: &Rc<str>, task: &Task) -> TaskResult<Open> {
    task.begin(keys::LAB_CATCHING_UP);
    let initial = request(token, "initial", None).await?;
    let drill = match drill_status(token).await? {
        Some((seed, status)) => {
            let drill = LabDrill::new(seed).map_err(|reason| tell(&reason))?;
            Some((drill, Cell::new(status)))
        }
        None => None,
    };
    let lab = Lab {
        drill,
        token: token.clone(),
        bootstrap_servers: request(token, "bootstrap", None).await?,
        follower: RefCell::new(Follower::new(&initial).map_err(describe)?),
    };
    lab.restore().await?;
    while let remaining @ 1.. = lab.update().await? {
        let done = lab.follower.borrow().received();
        task.advance(done, done + remaining).await?;
    }
    let session = lab.follower.borrow().session();
    Ok(Open::new(Document::of_lab(Same::new(lab), session)))
}

/// The notice for an address without a token, if a lab serves the page.
pub fn missing_token() -> Option<String> {
    dom::find("html[data-serves=lab]").map(|_| t(keys::LAB_NO_TOKEN))
}

impl Lab {
    /// The lab's present state.
    pub async fn latest(&self) -> Result<Session, String> {
        while self.update().await? > 0 {}
        if let Some((_, status)) = &self.drill
            && let Some((_, latest)) = drill_status(&self.token).await?
        {
            status.set(latest);
        }
        Ok(self.follower.borrow().session())
    }

    async fn restore(&self) -> Result<(), String> {
        match request(&self.token, "checkpoint", None).await?.as_str() {
            "" => Ok(()),
            checkpoint => self.follower.borrow_mut().restore(checkpoint).map_err(describe),
        }
    }

    /// Applies the lab's next inputs, and returns how many more it has.
    async fn update(&self) -> Result<usize, String> {
        let from = self.follower.borrow().received();
        let Some(updates) = request_if_kept(&self.token, &format!("updates/{from}"), None).await?
        else {
            // The page was suspended for longer than the lab keeps its inputs.
            return self.restore().await.map(|()| 1);
        };
        // Leaving the lab and returning to it can start a second update meanwhile.
        if from == self.follower.borrow().received() {
            self.follower.borrow_mut().receive(&updates).map_err(describe)?;
        }
        while !self.follower.borrow_mut().advance(SLICE).map_err(describe)? {
            browser::yield_now().await;
        }
        Ok(self.follower.borrow().remaining())
    }

    /// Makes an edit in the lab. Its effect arrives with the next update.
    pub fn edit(&self, session: &Session, edit: &Edit) {
        let (token, steps) = (self.token.clone(), session.lab_steps(edit).map_err(describe));
        wasm_bindgen_futures::spawn_local(async move {
            let sent = async { request(&token, "steps", Some(&steps?)).await };
            if let Err(reason) = sent.await {
                notice::error(reason);
            }
        });
    }

    /// What the lab has seen of a group's real consumers.
    pub async fn observed(&self, group: &str) -> Option<Observed> {
        // The lab's bar reports a failed request.
        let json = request(&self.token, "observed", Some(group)).await.ok()?;
        serde_json::from_str(&json).ok()?
    }

    pub async fn recording(&self) -> Result<Recording, String> {
        let json = request(&self.token, "scenario", None).await?;
        serde_json::from_str(&json).map_err(|error| error.to_string())
    }
}

/// The seed and status of the lab's drill, if it has one.
async fn drill_status(token: &str) -> Result<Option<(u32, DrillStatus)>, String> {
    let json = request(token, "drill", None).await?;
    serde_json::from_str(&json).map_err(|error| error.to_string())
}

async fn request(token: &str, resource: &str, body: Option<&str>) -> Result<String, String> {
    request_if_kept(token, resource, body).await?.ok_or_else(|| t(keys::LAB_GONE))
}

async fn request_if_kept(
    token: &str,
    resource: &str,
    body: Option<&str>,
) -> Result<Option<String>, String> {
    match http::request(&format!("./lab/{token}/{resource}"), body).await {
        Ok((200, text)) => Ok(Some(text)),
        Ok((400, reason)) => Err(reason),
        Ok((404, _)) => Err(t(keys::LAB_WRONG_TOKEN)),
        Ok((410, _)) => Ok(None),
        Ok((413, _)) => Err(t(keys::LAB_EDIT_TOO_LARGE)),
        _ => Err(t(keys::LAB_GONE)),
    }
}

fn describe(error: SessionError) -> String {
    tell(&error.0)
}
