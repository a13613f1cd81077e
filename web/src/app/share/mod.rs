//! What leaves the page: the session as text for other programs and for people, and its picture.

pub mod csv;
mod diagram;
mod markdown;
mod picture;
mod snippet;

use crate::app::link;
use crate::app::model::Model;
use crate::app::text::FileText;
use crate::app::view_state::ViewState;

/// A form in which the session leaves the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The fragment of an address that brings everything back.
    Link,
    /// A scenario file.
    Scenario,
    /// Lines for a shell that play it.
    CommandLine,
    /// A module for Node that plays it.
    Node,
    /// A report to paste into an issue or a wiki.
    Markdown,
    /// A sequence diagram.
    Mermaid,
    /// `assignment.json` as it stands.
    Assignment,
    /// Every move so far.
    Moves,
    /// Every event so far.
    Events,
    /// The stage as SVG.
    Picture,
}

/// What a text is made from.
#[derive(Clone, Debug)]
pub struct Source {
    /// The session.
    pub model: Model,
    /// The view.
    pub look: ViewState,
    /// Address of the page, without a fragment.
    pub page: String,
    /// Whether pictures are dark.
    pub dark: bool,
}

/// The session in this form.
pub fn text(source: &Source, form: Form) -> Result<String, String> {
    let model = &source.model;
    let link = || link::write(model, &source.look, link::LONGEST);
    Ok(match form {
        Form::Link => link()?,
        Form::Scenario => model.scenario()?,
        Form::CommandLine => snippet::command_line(&model.file_name(), &model.scenario()?),
        Form::Node => snippet::node(&model.scenario()?),
        // A session that is too long for a link still has its report.
        Form::Markdown => markdown::report(model, link().ok().map(|link| (&*source.page, link))),
        Form::Mermaid => diagram::sequence(model),
        Form::Assignment => FileText::of(model.cluster()).to_string(),
        Form::Moves => csv::moves(model),
        Form::Events => csv::events(model),
        Form::Picture => picture::svg(&model.scene(), &model.title, source.dark),
    })
}
