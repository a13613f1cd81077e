//! The Wasm module of `kaas-orrery/lab`. The TypeScript files beside it supply the sockets and the clock.

use orrery_analysis::volume::{File, Volume};
use orrery_lab::{self as lab, Conditions, ConnectionId, Fault, Options, Output, Source};
use orrery_scenario as scenario;
use orrery_scenario::ParseOptions;
use wasm_bindgen::prelude::*;

use orrery_shared::convert::to_json;
use orrery_shared::error::in_argument;
use orrery_shared::events::events_json;
use orrery_shared::files::{JsFile, accepted_assignment, contents};
use orrery_shared::messages::locale;

#[wasm_bindgen]
extern "C" {
    /// Carries out a lab's output. Its methods must not call the lab or throw.
    pub type Sockets;
    /// `bytes` is a view of the module's memory, and valid only during the call.
    #[wasm_bindgen(method)]
    fn send(this: &Sockets, id: ConnectionId, bytes: &[u8]);
    #[wasm_bindgen(method)]
    fn flush(this: &Sockets, id: ConnectionId);
    #[wasm_bindgen(method)]
    fn end(this: &Sockets, id: ConnectionId);
    #[wasm_bindgen(method)]
    fn log(this: &Sockets, line: &str);
}

/// See [`lab::Lab`] for the methods.
#[wasm_bindgen]
pub struct Lab(lab::Lab);

#[wasm_bindgen]
impl Lab {
    /// `files` are the scenario's snapshot or, without a scenario, a volume.
    #[wasm_bindgen(constructor)]
    pub fn new(
        options: &str,
        scenario: Option<String>,
        files: Option<Vec<JsFile>>,
    ) -> Result<Self, JsValue> {
        let options: Options = serde_json::from_str(options).map_err(JsError::from)?;
        let source = match (scenario, files) {
            (Some(text), files) => scenario_source(&text, files.unwrap_or_default())?,
            (None, Some(files)) => volume_source(files, &options)?,
            (None, None) => Source::Empty,
        };
        lab::Lab::new(source, &options).map(Self).map_err(in_argument("options"))
    }

    #[wasm_bindgen(js_name = withDrill)]
    pub fn with_drill(seed: u32) -> Result<Self, JsValue> {
        lab::Lab::with_drill(seed).map(Self).map_err(in_argument("drill"))
    }

    pub fn drill(&self) -> Result<String, JsValue> {
        to_json(&self.0.drill())
    }

    pub fn flavor(&self) -> String {
        self.0.flavor().as_str().to_owned()
    }

    pub fn version(&self) -> Option<String> {
        Some(self.0.version()?.as_str().to_owned())
    }

    pub fn topics(&self) -> Result<String, JsValue> {
        to_json(self.0.simulation().cluster().partition_counts())
    }

    pub fn brokers(&self) -> Result<String, JsValue> {
        to_json(&self.0.brokers())
    }

    #[wasm_bindgen(js_name = setStartTime)]
    pub fn set_start_time(&mut self, unix_ms: f64) {
        self.0.set_start_time(unix_ms as i64);
    }

    #[wasm_bindgen(js_name = setHost)]
    pub fn set_host(&mut self, host: &str) {
        self.0.set_host(host);
    }

    #[wasm_bindgen(js_name = setPort)]
    pub fn set_port(&mut self, broker: &str, port: u16) {
        self.0.set_port(broker, port);
    }

    pub fn connect(&mut self, id: ConnectionId, broker: &str) {
        self.0.connect(id, broker);
    }

    pub fn receive(&mut self, id: ConnectionId, bytes: &[u8]) {
        self.0.receive(id, bytes);
    }

    pub fn flushed(&mut self, id: ConnectionId) {
        self.0.flushed(id);
    }

    pub fn disconnect(&mut self, id: ConnectionId) {
        self.0.disconnect(id);
    }

    #[wasm_bindgen(js_name = advanceTo)]
    pub fn advance_to(&mut self, elapsed: f64) {
        self.0.advance_to(elapsed as u64);
    }

    /// Passes on the output, and returns the next deadline or infinity.
    pub fn drain(&mut self, sockets: &Sockets) -> f64 {
        for output in self.0.drain_output() {
            match output {
                Output::Send(id, bytes) => sockets.send(id, &bytes),
                Output::Flush(id) => sockets.flush(id),
                Output::Close(id) => sockets.end(id),
                Output::Log(message) => sockets.log(&message.text_in(locale())),
            }
        }
        self.0.next_deadline().map_or(f64::INFINITY, |at| at as f64)
    }

    pub fn apply(&mut self, steps: &str) -> Result<(), JsValue> {
        self.0.apply(steps).map_err(in_argument("step"))
    }

    pub fn coordinator(&self, group: &str) -> Option<String> {
        let broker = self.0.simulation().cluster().coordinator_of(group)?;
        Some(broker.to_string())
    }

    /// `rates` is a JSON object.
    pub fn produce(&mut self, rates: &str, value: Option<String>) -> Result<(), JsValue> {
        let rates = serde_json::from_str(rates).map_err(JsError::from)?;
        self.0.produce(&rates, value.as_deref()).map_err(in_argument(""))
    }

    pub fn processed(&mut self, group: Option<String>, topic: &str, partition: i32, offset: i64) {
        self.0.processed(group.as_deref(), topic, partition, offset);
    }

    #[wasm_bindgen(js_name = processedIn)]
    pub fn processed_in(&mut self, group: Option<String>, text: &str) -> bool {
        self.0.processed_in(group.as_deref(), text)
    }

    pub fn exited(&mut self, instance: u32, status: &str) {
        self.0.exited(instance, status);
    }

    #[wasm_bindgen(js_name = stoppedUncleanly)]
    pub fn stopped_uncleanly(&mut self, instance: u32, status: Option<String>) {
        self.0.stopped_uncleanly(instance, status.as_deref());
    }

    pub fn begin(
        &mut self,
        fault: &str,
        group: Option<String>,
        members: usize,
    ) -> Result<String, JsValue> {
        let fault = Fault::parse(fault).map_err(in_argument(""))?;
        self.0.begin(&fault, group.as_deref(), members).map_err(in_argument(""))
    }

    pub fn omit(&mut self, fault: &str) {
        self.0.omit(fault);
    }

    #[wasm_bindgen(js_name = recoveryMs)]
    pub fn recovery_ms(&self) -> f64 {
        self.0.limits().recovery_ms as f64
    }

    pub fn finish(&mut self) -> Result<(), JsValue> {
        self.0.finish().map_err(in_argument(""))
    }

    /// The report as JSON, and as text in the current language.
    pub fn report(
        &mut self,
        fail_on: Vec<String>,
        group: Option<String>,
    ) -> Result<Vec<String>, JsValue> {
        let mut conditions = Conditions::parse(&fail_on).map_err(in_argument(""))?;
        conditions.group = group;
        let report = self.0.report(&conditions);
        Ok(vec![to_json(&report)?, report.to_text(locale())])
    }

    pub fn observed(&self, group: &str) -> Result<String, JsValue> {
        to_json(&self.0.observed(group))
    }

    pub fn events(&mut self) -> Result<String, JsValue> {
        events_json(self.0.drain_events())
    }

    pub fn scenario(&self, name: &str) -> Result<String, JsValue> {
        to_json(&self.0.scenario(name).map_err(in_argument("scenario"))?)
    }

    #[wasm_bindgen(js_name = initialState)]
    pub fn initial_state(&self) -> String {
        self.0.initial_state()
    }

    pub fn checkpoint(&self) -> String {
        self.0.checkpoint().unwrap_or_default()
    }

    pub fn updates(&self, from: u32) -> Option<String> {
        self.0.updates(from.into())
    }
}

/// A fault's action and duration, as JSON.
#[wasm_bindgen(js_name = parseFault)]
pub fn parse_fault(text: &str) -> Result<String, JsValue> {
    to_json(&Fault::parse(text).map_err(in_argument(""))?)
}

fn scenario_source(text: &str, snapshot: Vec<JsFile>) -> Result<Source, JsValue> {
    let options = ParseOptions { snapshot: &contents(snapshot), ..ParseOptions::default() };
    let scenario = scenario::parse_with(text, options).map_err(in_argument("scenario"))?;
    Ok(Source::Scenario(Box::new(scenario)))
}

fn volume_source(files: Vec<JsFile>, options: &Options) -> Result<Source, JsValue> {
    let files: Vec<_> = files.into_iter().map(File::from).collect();
    let volume = Volume::read(files.clone());
    accepted_assignment(&volume, "volume")?;
    let version = options.version.unwrap_or(volume.version.simulated());
    Ok(Source::Volume(volume.texts(&files, version), version))
}
