//! The public items of the entry points, as release 76c84844 has them. The compiler checks this file.
//!
//! Items may be added to the crate. Do not remove or change one here; only the import of a type that
//! belongs to no entry point may follow a move.
#![allow(clippy::type_complexity, reason = "signatures are written out")]

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::ops::Range;
use std::sync::Arc;

use orrery::Simulation;
use orrery::analysis::arguments::ArgumentError;
use orrery::assignment::{Assignment, BrokerRow, GroupEntry, Health, JsonIndex};
use orrery::assignor::{Assignor, Partition};
use orrery::base::json::{Json, JsonError, Path, Pos};
use orrery::base::messages::{Key, Locale, Message};
use orrery::base::time::{Millis, WallTime};
use orrery::client::{GroupProtocol, Impact, Settings, State};
use orrery::command::{Command, Setup};
use orrery::content::DrillStatus;
use orrery::error::ModelError;
use orrery::input::tables::Tables;
use orrery::kaas::movement::Move;
use orrery::ownership::{Tier, View};
use orrery::protocol::Cluster;
use orrery::protocol::api::ErrorCode;
use orrery::protocol::api::consumer_group::GroupType;
use orrery::protocol::consumer_protocol::Subscription;
use orrery::protocol::event::{Event, RejectionReason};
use orrery::protocol::handler::{Deadline, RequestEnvelope, ResponseEnvelope};
use orrery::protocol::rules::{Divisor, RuleId, Rules, Verdict};
use orrery::routing::Brokers;
use orrery::scenario::{AssignmentChange, Flavor, Playback, Scenario, ScenarioError, Stride};
use orrery::sim::Snapshot;
use orrery::volume::report::{LazyReport, Totals};
use orrery::volume::{Finding, FindingKind, Gap, KindSummary, Severity, Volume};
use serde_json::Value;

macro_rules! fields {
    ($owner:ty: $($name:ident: $type:ty),* $(,)?) => {
        $(const _: fn(&$owner) -> *const $type = |value| &raw const value.$name;)*
    };
}

macro_rules! variants {
    ($owner:ident: $($name:ident),* $(,)?) => {
        $(const _: fn(&$owner) -> bool = |value| matches!(value, $owner::$name { .. });)*
    };
}

macro_rules! methods {
    ($owner:ty: $($name:ident: $type:ty),* $(,)?) => {
        $(const _: $type = <$owner>::$name;)*
    };
}

macro_rules! items {
    ($($name:ident: $type:ty),* $(,)?) => {
        $(const _: $type = $name;)*
    };
}

mod sim {
    use orrery::sim::*;

    use super::{
        Arc, BTreeMap, Cluster, Deadline, Event, GroupType, Health, Impact, Millis, ModelError,
        Partition, RequestEnvelope, ResponseEnvelope, State,
    };

    variants! { Command: Kaas, Kafka, Client, NetworkFault, Heal, Request }
    fields! { ScriptedRequest:
        negotiated_version: Option<i16>, message: RequestEnvelope, group: Option<Arc<str>>,
        drop_request: bool, drop_response: bool, response_delay_ms: Millis,
    }
    fields! { NextDeadline: at: Millis, source: DeadlineSource }
    variants! { DeadlineSource: BrokerTimer, Client, PeriodicTask }
    fields! { Snapshot:
        at: Millis, brokers: Vec<BrokerSnapshot>, groups: Vec<GroupSnapshot>,
        clients: Vec<ClientSnapshot>, next: Vec<Deadline>,
    }
    fields! { BrokerSnapshot:
        id: Arc<str>, health: Health, controller: bool, version: Option<i64>,
    }
    fields! { GroupSnapshot:
        id: Arc<str>, coordinator: Option<Arc<str>>, resident_on: Vec<Arc<str>>,
        state: Option<&'static str>, group_type: GroupType, generation_id: i32, members: u32,
    }
    fields! { ClientSnapshot:
        id: Arc<str>, group: Arc<str>, state: State, coordinator: Option<Arc<str>>,
        reads: Vec<Partition>, last_error: Option<&'static str>,
    }
    variants! { Setup: Kaas, Kafka }
    variants! { System: Kaas, Kafka }
    methods! { History:
        new: fn(Simulation) -> History,
        apply: fn(&mut History, (Millis, Command)) -> Result<Vec<Event>, ModelError>,
        entries: fn(&History) -> &[(Millis, Command)], cursor: fn(&History) -> usize,
        undo: fn(&mut History) -> bool, redo: fn(&mut History) -> bool,
        seek: fn(&mut History, usize) -> bool, current: fn(&History) -> Simulation,
        state_at: fn(&History, usize) -> Simulation, branch: fn(&History, usize) -> History,
    }
    methods! { Simulation:
        new: fn(&Setup) -> Result<Simulation, ModelError>,
        apply: fn(&mut Simulation, &Command) -> Result<(), ModelError>,
        advance_to: fn(&mut Simulation, Millis) -> Result<(), ModelError>,
        step: fn(&mut Simulation, Millis) -> Result<bool, ModelError>,
        next_deadline: fn(&Simulation) -> Option<NextDeadline>,
        drain_events: fn(&mut Simulation) -> Vec<Event>,
        drain_responses: fn(&mut Simulation) -> Vec<ResponseEnvelope>,
        snapshot: fn(&Simulation) -> Snapshot,
        impact: fn(&Simulation) -> BTreeMap<Arc<str>, Impact>, now: fn(&Simulation) -> Millis,
        cluster: fn(&Simulation) -> &dyn Cluster, system: fn(&Simulation) -> &System,
    }
    methods! { System:
        cluster: fn(&System) -> &dyn Cluster,
        kaas: fn(&System) -> Result<&Arc<orrery::cluster::Cluster>, ModelError>,
    }
}

mod session {
    use orrery::session::*;

    use super::{
        Arc, AssignmentChange, BTreeMap, ErrorCode, Event, Flavor, GroupProtocol, Health, Impact,
        Json, JsonError, Message, Millis, Playback, RejectionReason, Rules, Scenario,
        ScenarioError, Settings, Simulation, State, Stride, Tables,
    };

    fields! { Action: at: Millis, kind: ActionKind, steps: Vec<Json>, is_edit: bool }
    variants! { ActionKind:
        Kill, Stop, Start, Drain, AddBrokers, RemoveBrokers, MoveController, AddGroups,
        RemoveGroups, Topic, DeleteTopic, AddConsumers, Consumer, NetworkFault, Heal, Pin,
        WriteAssignment, SetManual, Recompute, Read, Sweep, Request, Wait, Other,
    }
    variants! { ConsumerChange: Stall, Freeze, Resume, Crash, Close, Restart, Commit, Subscribe }
    fields! { AssignmentCheck:
        version: i64, raised_version: i64, ignored: Option<RejectionReason>,
        unknown_brokers: Vec<UnknownBroker>, moves: usize,
    }
    fields! { UnknownBroker: group: Arc<str>, broker: Arc<str>, likely: Option<Arc<str>> }
    fields! { Difference:
        milestone: Milestone, at: Millis, group: Option<Arc<str>>, kaas: Option<Millis>,
        kafka: Option<Millis>, next: Option<Box<Difference>>,
    }
    variants! { Milestone:
        Unsupported, GroupsMoved, Rebalance, MemberRemoved, ConsumersReading, ErrorResponse,
    }
    variants! { Edit:
        Kill, Stop, Start, Drain, AddBroker, RemoveBroker, Scale, MoveController, AddGroups,
        RemoveGroups, CreateTopic, AddPartitions, DeleteTopic, AddConsumers, Consumer,
        RestartConsumer, NetworkFault, Heal, Pin, WriteAssignment, SetManual, Recompute, Read,
        Sweep, SetRule, Steps, Wait, RemoveAction, MoveAction, ReplaceAction,
    }
    variants! { NewGroups: Consumers, ConsumerProtocol, Empty, Inactive }
    fields! { SideEffects:
        pins_added: usize, pins_removed: usize, rehashed_over: Option<usize>,
        election_ms: Option<Millis>, offsets_at_risk: Option<Vec<Arc<str>>>,
        offsets_overwritten: Vec<Arc<str>>, poll_timeout: Option<(Arc<str>, u32)>,
        expired_sessions: usize, failed_consumers: Vec<(Arc<str>, ErrorCode)>,
        converted: Option<(Arc<str>, &'static str)>, revoked_partitions: Option<usize>,
    }
    variants! { Progress: Pending, Done }
    variants! { Systems: Kaas, Kafka, Both }
    fields! { Outcome:
        action: ActionKind, earlier: Vec<ActionKind>, created_topic: bool, finished: bool,
        skipped: Option<Message>, brokers_before: usize, brokers: usize, groups: usize,
        moved: usize, destinations: Vec<(Arc<str>, usize)>, unavailable: usize, stale_copies: usize,
        version: Option<i64>, no_move: Option<Reason>, empty_brokers: Vec<Arc<str>>,
        empty_reason: Option<Reason>, reconciling: usize, consumers: ConsumerCounts,
        effects: SideEffects,
    }
    fields! { ConsumerCounts:
        rejoining: usize, rejoined: usize, carried_on: usize, removed: usize,
    }
    variants! { Reason:
        Pending, NoGroups, NoLiveBroker, BrokerHadNoGroups, Pinned, SameHash, NoOffsetsPartitions,
        AwaitsRecompute, AwaitsRead, Ignored, Unchanged,
    }
    fields! { Scene:
        brokers: Vec<SceneBroker>, groups: Vec<SceneGroup>, unplaced: Vec<usize>,
        file_version: Option<i64>, loaded_version: Option<i64>, pinned: usize,
        pinned_elsewhere: usize, moved: usize, stale_copies: usize, pending_moves: usize,
    }
    fields! { SceneBroker:
        id: Arc<str>, health: Health, listed: Option<Health>, slot: Option<u32>,
        fallback: Option<Arc<str>>, controller: bool, version: Option<i64>, groups: Vec<usize>,
        stale: Vec<usize>, swept: Vec<usize>, pinned: usize, gained: usize, lost: usize,
        offsets_partitions: Vec<u32>,
    }
    fields! { SceneGroup:
        id: Arc<str>, coordinator: Option<Arc<str>>, pinned: bool, epoch: Option<u32>,
        hash_broker: Option<Arc<str>>, slot: Option<u32>, moved: bool, moved_from: Option<Arc<str>>,
        stale_on: Vec<Arc<str>>, swept_from: Option<Arc<str>>,
    }
    variants! { Change: Insert, Replace, Rule }
    fields! { ConsumerStatus: id: Arc<str>, state: State, reading: bool }
    methods! { Action: is_setup: fn(&Action) -> bool }
    methods! { Session:
        check_assignment: fn(&Session, &str) -> Result<AssignmentCheck, JsonError>,
        add_consumer: fn(&Session, &Arc<str>, GroupProtocol) -> Edit,
        first_difference: fn(&Session) -> Option<Difference>,
        edit: fn(&Session, &Edit) -> Result<Job, SessionError>,
        undoable: fn(&Session) -> Option<&Change>, redoable: fn(&Session) -> Option<&Change>,
        can_undo: fn(&Session) -> bool, can_redo: fn(&Session) -> bool,
        undo: fn(&Session) -> Result<Job, SessionError>,
        redo: fn(&Session) -> Result<Job, SessionError>,
        parse_step: fn(&Session, &Json) -> Result<orrery::scenario::Action, ScenarioError>,
        open: fn(&Scenario, Option<Millis>) -> Result<Job, SessionError>,
        open_edits: fn(&Scenario, Files, &[(Vec<Json>, Millis)], usize) -> Result<Job, SessionError>,
        to_scenario: fn(&Session, &str) -> Result<String, SessionError>,
        file_name: fn(&Session, &str) -> String, is_live: fn(&Session) -> bool,
        lab_steps: fn(&Session, &Edit) -> Result<String, SessionError>,
        systems: fn(&Session) -> Systems, show: fn(&Session, Systems) -> Result<Job, SessionError>,
        runs: fn(&Session) -> &[Run], run: fn(&Session, Flavor) -> Option<&Run>,
        primary: fn(&Session) -> &Run, actions: fn(&Session) -> &[Arc<Action>],
        actions_started: fn(&Session) -> usize, end: fn(&Session) -> Millis,
        rules: fn(&Session) -> Rules, files: fn(&Session) -> &Files,
        is_manual: fn(&Session) -> bool, branches: fn(&Session) -> &[Session],
        keep_branch: fn(&mut Session), switch_branch: fn(&mut Session, usize),
        drop_branch: fn(&mut Session, usize), example: fn() -> Result<Session, SessionError>,
        empty: fn() -> Result<Session, SessionError>,
        of_volume: fn(Files) -> Result<Job, SessionError>,
        outcome: fn(&Session, Flavor) -> Option<Outcome>, to_record: fn(&Session) -> Record,
        restore: fn(Record, Files) -> Result<Job, SessionError>,
        restore_format_1: fn(Scenario, Millis) -> Result<Job, SessionError>,
        of_tables: fn(&Tables) -> Result<Job, SessionError>, now: fn(&Session) -> Millis,
        is_playing: fn(&Session) -> bool, is_at_end: fn(&Session) -> bool, play: fn(&mut Session),
        pause: fn(&mut Session), tick: fn(&mut Session, u32), finish_playing: fn(&mut Session),
        step: fn(&mut Session, Stride), step_back: fn(&mut Session, Stride),
        seek_time: fn(&mut Session, Millis), seek_frame: fn(&mut Session, Flavor, u32),
        seek_action: fn(&mut Session, usize),
    }
    methods! { Follower:
        new: fn(&str) -> Result<Follower, SessionError>, received: fn(&Follower) -> usize,
        remaining: fn(&Follower) -> usize,
        receive: fn(&mut Follower, &str) -> Result<(), SessionError>,
        advance: fn(&mut Follower, u64) -> Result<bool, SessionError>,
        session: fn(&Follower) -> Session,
    }
    methods! { Job:
        preview: fn(&Job) -> &Session, to_record: fn(&Job) -> Record, reached: fn(&Job) -> Millis,
        advance: fn(Job, u64) -> Result<Progress, SessionError>,
        finish: fn(Job) -> Result<Session, SessionError>,
    }
    methods! { Record: can_undo: fn(&Record) -> bool, undone: fn(&Record) -> Record }
    methods! { Run:
        flavor: fn(&Run) -> Flavor, playback: fn(&Run) -> &Arc<Playback>, position: fn(&Run) -> u32,
        simulation: fn(&Run) -> &Arc<Simulation>, before: fn(&Run) -> &Arc<Simulation>,
        events: fn(&Run) -> &[Event], recent_events: fn(&Run) -> &[Event],
        assignments: fn(&Run) -> &[AssignmentChange],
        action_of_step: fn(&Run, u32) -> Option<usize>, skipped: fn(&Run) -> Vec<(usize, Message)>,
        impact: fn(&Run) -> BTreeMap<Arc<str>, Impact>, scene: fn(&Run) -> &Arc<Scene>,
        group_state: fn(&Run, &str) -> Option<&'static str>,
        consumers: for<'a> fn(&'a Run, &str) -> &'a [ConsumerStatus],
        has_real_clients: fn(&Run) -> bool,
        all_consumers: fn(&Run) -> &BTreeMap<Arc<str>, Vec<ConsumerStatus>>,
    }
    methods! { Scene:
        group: for<'a> fn(&'a Scene, &str) -> Option<&'a SceneGroup>,
        broker: for<'a> fn(&'a Scene, &str) -> Option<&'a SceneBroker>,
    }
    methods! { Change: actions: fn(&Change) -> &[Arc<Action>] }
    methods! { ConsumerStatus: is_rejoining: fn(&ConsumerStatus) -> bool }
    items! { default_settings: fn(&Arc<str>) -> Settings }
    items! { TABLE_CONSUMERS_MAX: u32 }
}

mod lab {
    use orrery::lab::*;

    use super::{
        Arc, ArgumentError, BTreeMap, DrillStatus, Event, Flavor, Millis, Simulation, Value,
    };

    variants! { Output: Send, Flush, Close, Log }
    variants! { Source: Empty, Scenario, Volume }
    fields! { Options:
        flavor: Option<Flavor>, brokers: Option<u32>, topics: Option<BTreeMap<String, Value>>,
        config: serde_json::Map<String, Value>, rules: serde_json::Map<String, Value>,
    }
    fields! { Broker: id: Arc<str>, node_id: i32, up: bool }
    fields! { SavedScenario: text: String, complete: bool, ends_at: Millis }
    methods! { Lab:
        new: fn(Source, &Options) -> Result<Lab, ArgumentError>,
        with_drill: fn(u32) -> Result<Lab, ArgumentError>,
        drill: fn(&Lab) -> Option<(u32, DrillStatus)>, flavor: fn(&Lab) -> Flavor,
        brokers: fn(&Lab) -> &[Broker], set_port: fn(&mut Lab, &str, u16),
        connect: fn(&mut Lab, ConnectionId, &str), receive: fn(&mut Lab, ConnectionId, &[u8]),
        flushed: fn(&mut Lab, ConnectionId), disconnect: fn(&mut Lab, ConnectionId),
        advance_to: fn(&mut Lab, Millis), next_deadline: fn(&Lab) -> Option<Millis>,
        apply: fn(&mut Lab, &str) -> Result<(), ArgumentError>,
        drain_output: fn(&mut Lab) -> Vec<Output>, drain_events: fn(&mut Lab) -> Vec<Event>,
        simulation: fn(&Lab) -> &Simulation,
        scenario: fn(&Lab, &str) -> Result<SavedScenario, ArgumentError>,
        initial_state: fn(&Lab) -> String, updates: fn(&Lab, u64) -> Option<String>,
    }
}

mod scenario {
    use orrery::scenario::*;

    use super::{
        Arc, Assignor, BTreeMap, Command, Event, Impact, Json, Locale, Message, Millis, ModelError,
        Pos, ResponseEnvelope, RuleId, Setup, Simulation, Snapshot, Verdict, View,
    };

    fields! { ScenarioError: problems: Vec<Problem> }
    fields! { Problem: path: String, step: Option<u32>, at: Pos, message: Message }
    fields! { Api:
        name: String, versions: (u64, u64), default: u64, request: Vec<Field>, response: Vec<Field>,
    }
    fields! { Field:
        name: String, versions: (u64, u64), nullable: Option<(u64, u64)>, array: bool, kind: Type,
        default: Json, fields: Vec<Field>,
    }
    variants! { Type: Text, Bytes, Bool, Struct, Int }
    fields! { Scenario: head: Head, steps: Vec<Step> }
    fields! { Head:
        name: String, title: String, about: String, flavor: Flavor, setup: Setup,
        kafka: orrery::kafka::cluster::Setup, snapshot: Option<String>, seed: Option<u64>, is_recording: bool,
    }
    variants! { Flavor: Kafka, Kaas }
    fields! { Difference: path: String, expected: Json, got: Json }
    fields! { SystemComparison:
        flavors: [&'static str; 2], heard: Vec<ResponseCounts>, left_out: Vec<u32>,
        scenario: String,
    }
    fields! { ResponseCounts:
        request: &'static str, error: &'static str, times: [u32; 2], differs: Option<Verdict>,
        rules: Vec<RuleId>,
    }
    variants! { RunError: Format, Model }
    fields! { AssignmentChange:
        at: Millis, frames: u32, file: Option<Arc<View>>, in_force: Option<Arc<View>>,
    }
    fields! { Frame: at: Millis, step: Option<u32> }
    variants! { Stride: Frame, Request, Timer, State, Rebalance }
    fields! { Divergence<'static>:
        frames: u32, one: Option<&'static Event>, other: Option<&'static Event>,
    }
    fields! { RunReport:
        name: String, failures: Vec<Failure>, stopped: Option<Message>, events: Vec<Event>,
        played: u32, bills: BTreeMap<Arc<str>, Impact>,
    }
    fields! { Failure:
        step: u32, at: Millis, kind: &'static str, differences: Vec<Difference>, actual: Json,
        written: String, moment: Option<Millis>, last_events: Vec<String>,
    }
    variants! { Outcome: Passed, Failed }
    fields! { Translation: scenario: Scenario, left_out: Vec<u32> }
    fields! { ParseOptions<'static>:
        file_stem: Option<&'static str>, snapshot: &'static [(String, String)],
        allow_placeholders: bool,
    }
    fields! { Step: at: Millis, action: Action, source: Json }
    variants! { Action: Cluster, Kafka, Client, NetworkFault, Heal, Request, Expect, Answer }
    fields! { Request:
        rpc: String, name: Option<String>, version: u64, negotiates_version: bool,
        client_id: String, broker: String, body: Json, leader_assignor: Option<(Assignor, String)>,
        expected: Option<Answer>, lose: Option<Lost>, request_delay_ms: Millis,
        answer_delay_ms: Millis,
    }
    variants! { Lost: Request, Answer }
    fields! { Answer: name: String, expected: ExpectedResponse }
    variants! { ExpectedResponse: Received, Pending, Lost }
    fields! { Expectation: query: StateQuery, pattern: Json, moment: Moment }
    variants! { StateQuery:
        Owner, Group, Entry, Resident, List, Log, Applied, File, Client, Readers, Timeline, Count,
    }
    variants! { Moment: Now, Always, Never }
    variants! { Until: At, End }
    fields! { Touch<'static>: broker: &'static str, group: &'static str }
    methods! { Field: is_in: fn(&Field, u64) -> bool }
    methods! { Type: word: fn(Type) -> &'static str }
    methods! { Head:
        brokers: fn(&Head) -> &[String],
        start: fn(&Head, Option<u64>) -> Result<Simulation, ModelError>,
    }
    methods! { Flavor: other: fn(Flavor) -> Flavor, as_str: fn(Flavor) -> &'static str }
    methods! { Scenario:
        compose: fn(&Head, &[Step]) -> Result<Scenario, ScenarioError>,
        to_text: fn(&Scenario) -> String, with_expected_groups: fn(Scenario) -> Scenario,
        touch_at: fn(&Scenario, usize) -> Option<Touch<'_>>,
    }
    methods! { Interpreter:
        new: fn(&str) -> Result<Interpreter, RunError>,
        apply: fn(&mut Interpreter, &str) -> Result<(), RunError>,
        advance_to: fn(&mut Interpreter, Millis) -> Result<(), RunError>,
        take_events: fn(&mut Interpreter) -> Vec<Event>,
        take_responses: fn(&mut Interpreter) -> String, kaas: fn(&Interpreter) -> Option<&orrery::cluster::Cluster>,
        state: fn(&Interpreter) -> String,
    }
    methods! { Playback:
        new: fn(Scenario, Millis) -> Result<Playback, ModelError>,
        start: fn(Scenario) -> Result<Playback, ModelError>,
        advance: fn(&mut Playback, Millis, u64) -> Result<bool, ModelError>,
        branch: fn(&Playback, Scenario) -> Result<Playback, ModelError>,
        scenario: fn(&Playback) -> &Scenario, end: fn(&Playback) -> Millis,
        time: fn(&Playback, u32) -> Millis, len: fn(&Playback) -> u32,
        is_empty: fn(&Playback) -> bool, frames: fn(&Playback) -> &[Frame],
        events: fn(&Playback) -> &[Event], events_of: fn(&Playback, u32) -> &[Event],
        events_before: fn(&Playback, u32) -> usize, frames_by: fn(&Playback, Millis) -> u32,
        rejected_steps: fn(&Playback) -> &[(u32, Message)],
        assignments: fn(&Playback) -> &[AssignmentChange],
        state_at: fn(&Playback, u32) -> Simulation, snapshot: fn(&Playback, u32) -> Snapshot,
        picture: fn(&Playback, u32) -> Snapshot,
        impact: fn(&Playback, u32) -> BTreeMap<Arc<str>, Impact>,
    }
    methods! { RunReport:
        trace: fn(&RunReport) -> String, outcome: fn(&RunReport) -> Outcome,
        to_json: fn(&RunReport, Option<&str>, bool) -> String,
        to_text: fn(&RunReport, &str) -> String, to_text_in: fn(&RunReport, &str, Locale) -> String,
    }
    methods! { Step:
        kind: fn(&Step) -> &'static str, wait_until: fn(Millis) -> Result<Step, ScenarioError>,
        moved_to: fn(&Step, Millis) -> Step,
    }
    methods! { Request: groups: fn(&Request) -> Vec<&str> }
    methods! { StepParser:
        new: fn(&Head) -> StepParser, for_flavor: fn(Flavor) -> StepParser,
        remember: fn(&mut StepParser, &Request),
        parse: fn(&StepParser, &Json) -> Result<Action, ScenarioError>,
    }
    items! {
        check_resolved: fn(&Request, &Json) -> Result<(), Message>, escaped: fn(&Json) -> Json,
        literal: fn(&str) -> &str,
        compare_systems: fn(&Scenario) -> Result<SystemComparison, RunError>,
        response_counts: fn(&Playback, &Playback) -> Vec<ResponseCounts>,
        record: fn(&str, bool, ParseOptions<'_>) -> Result<String, ScenarioError>,
        total_of: fn(u64, u64) -> Message, run: fn(&Scenario, Option<u64>) -> RunReport,
        translate: fn(&Scenario) -> Result<Translation, ScenarioError>,
        parse: fn(&str) -> Result<Scenario, ScenarioError>,
        parse_with: fn(&str, ParseOptions<'_>) -> Result<Scenario, ScenarioError>,
        parse_head: fn(&str) -> Result<Head, ScenarioError>,
        setup: fn(&str) -> Result<Setup, ScenarioError>, snapshot_of: fn(&str) -> Option<String>,
        head_from_json: fn(Json) -> Result<Head, ScenarioError>,
        reference: fn(&str) -> Option<(&str, &str)>,
        answer: fn(&Request, &ResponseEnvelope) -> Json,
        command: fn(&str) -> Result<Command, ScenarioError>,
        command_from_json: fn(&Json) -> Result<Command, ScenarioError>,
    }
    items! { ELECTED_AFTER_MS: Millis, FILE_MAX: usize, SETTLE_MS: Millis, TOUCH: &str }
}

mod hash {
    use orrery::hash::*;

    items! {
        java_hash_code: fn(&str) -> i32, xxh64: fn(&[u8]) -> u64,
        rendezvous_weight: fn(&str, &str) -> u64, fnv1a_32: fn(&[u8]) -> u32,
    }
    items! { FNV_BASIS: u32, FNV_PRIME: u32 }
}

mod routing {
    use orrery::routing::*;

    use super::{BrokerRow, Divisor, NonZeroU32};

    fields! { Route:
        hash: u32, slot: Option<u32>, preferred: Option<u32>, alternate: Option<u32>,
        coordinator: Option<u32>,
    }
    methods! { Brokers:
        of: fn(&[BrokerRow], Divisor) -> Brokers, with_divisor: fn(Brokers, Divisor) -> Brokers,
        with_alive: fn(Brokers, &str, bool) -> Brokers, route: fn(&Brokers, &str) -> Route,
        route_bytes: fn(&Brokers, &[u8]) -> Route, route_hash: fn(&Brokers, u32) -> Route,
        slot_of: fn(&Brokers, u32) -> Option<u32>, slots: fn(&Brokers) -> u32,
        coordinator_of_slot: fn(&Brokers, u32) -> Option<u32>,
        coordinators_by_slot: fn(&Brokers) -> &[u32], rendezvous: fn(&Brokers, &str) -> Option<u32>,
        id: fn(&Brokers, u32) -> Option<&str>, index_of: fn(&Brokers, &str) -> Option<u32>,
        ids: fn(&Brokers) -> &[String], alive: fn(&Brokers) -> &[u32],
        is_alive: fn(&Brokers, u32) -> bool, len: fn(&Brokers) -> u32,
        is_empty: fn(&Brokers) -> bool, divisor: fn(&Brokers) -> Divisor,
    }
    items! { txn_slot: fn(&str, NonZeroU32) -> u32, partition_for: fn(&str, NonZeroU32) -> u32 }
    items! { NONE: u32, OFFSETS_PARTITIONS: NonZeroU32, TXN_SLOTS: NonZeroU32 }
}

mod ownership {
    use orrery::ownership::*;

    use super::{Arc, Assignment, Brokers, GroupEntry, Health, Rules};

    variants! { Tier: Explicit, Hash, None }
    fields! { Ownership<'static>:
        broker: Option<&'static str>, tier: Tier, hash_broker: Option<&'static str>,
    }
    fields! { GroupPlacement<'static>:
        owner: Ownership<'static>, slot: Option<u32>, entry: Option<&'static GroupEntry>,
    }
    methods! { Tier: as_str: fn(Tier) -> &'static str }
    methods! { View:
        new: fn(Arc<Assignment>, &Rules) -> View, assignment: fn(&View) -> &Arc<Assignment>,
        brokers: fn(&View) -> &Brokers, entry: for<'a> fn(&'a View, &str) -> Option<&'a str>,
        entry_of: for<'a> fn(&'a View, &str) -> Option<&'a GroupEntry>,
        owner: for<'a> fn(&'a View, &str) -> Ownership<'a>,
        place: for<'a> fn(&'a View, &str) -> GroupPlacement<'a>,
        coordinator: for<'a> fn(&'a View, &str) -> Option<&'a str>,
        transaction_owner: for<'a> fn(&'a View, &str) -> Ownership<'a>,
        hash_answer: for<'a> fn(&'a View, &str) -> Option<&'a str>,
        home: for<'a> fn(&'a View, &str) -> Option<&'a str>, serves: fn(&View, &str) -> bool,
        health: fn(&View, &str) -> Option<Health>,
    }
}

mod explain {
    use orrery::explain::*;

    use super::{Health, Message, RuleId, Rules, Tier, View, Volume};

    fields! { Counterfactual: changes: Vec<Change>, coordinator: Option<String>, text: Message }
    variants! { Change: Health, DropEntry, AddEntry, RetargetEntry }
    fields! { Step: message: Message, rule: RuleId, finding: StepDetail }
    variants! { StepDetail:
        Entry, Hash, Slot, Preferred, Alternate, NoRows, NoBrokerAlive, Answer,
    }
    fields! { BrokerChoice: rows: Vec<(String, Option<Health>)>, hit: u32 }
    fields! { Explanation:
        system: &'static str, group_id: String, tier: Tier, coordinator: Option<String>,
        served: bool, health: Option<Health>, hash_coordinator: Option<String>, agrees: bool,
        hash: u32, slot: Option<u32>, home_broker: Option<String>, assignment_version: i64,
        steps: Vec<Step>, counterfactual: Vec<Counterfactual>, counterfactual_searched: bool,
    }
    fields! { Trial: what: TrialChange, coordinator: Option<String> }
    variants! { TrialChange: Change, Removed, Joined }
    items! {
        counterfactual: fn(&View, &str, &Rules) -> Vec<Counterfactual>,
        explain: fn(&View, &str, &Rules) -> Explanation,
        explain_lookup: fn(&View, &str) -> Explanation, notes: fn(&Volume, &str) -> Vec<Message>,
        trials: fn(&View, &str, &Rules, &str) -> Vec<Trial>,
    }
}

mod assignment {
    use orrery::assignment::*;

    use super::{Arc, Json, JsonError, Path, Pos};

    variants! { Health: Alive, Draining, Dead }
    fields! { BrokerRow: id: String, health: Health, last_seen: String, extra: Extra }
    fields! { PartitionEntry:
        topic: String, partition: i32, broker: String, epoch: u32, role: String, extra: Extra,
    }
    fields! { GroupEntry: group_id: Arc<str>, broker: Arc<str>, epoch: u32, extra: Extra }
    fields! { Assignment:
        controller_epoch: i64, assignment_version: i64, generated_at: String, controller: String,
        brokers: Vec<BrokerRow>, partitions: Vec<PartitionEntry>, consumer_groups: Vec<GroupEntry>,
        extra: Extra,
    }
    methods! { Health: as_str: fn(Health) -> &'static str, from_word: fn(&str) -> Option<Health> }
    methods! { Assignment:
        parse: fn(&str) -> Result<Assignment, JsonError>,
        of: fn(&Json) -> Result<Assignment, JsonError>, to_text: fn(&Assignment) -> String,
        to_pretty: fn(&Assignment) -> String, to_json: fn(&Assignment) -> Json,
    }
    methods! { JsonIndex: position: fn(&JsonIndex, &Path) -> Option<Pos> }
}

mod volume {
    use orrery::volume::*;

    use super::{
        Arc, Assignment, BTreeMap, BTreeSet, JsonError, JsonIndex, Key, LazyReport, Locale,
        Message, Move, Pos, Range, Rules,
    };

    variants! { Severity: Error, Warning, Info }
    fields! { FindingKind: severity: Severity, row: &'static str, message: Key, advice: Key }
    fields! { KindSummary: kind: &'static FindingKind, count: u32, indexes: Vec<usize> }
    fields! { Finding:
        kind: &'static FindingKind, file: String, path: Option<String>, at: Option<Pos>,
        message: Message, groups: Vec<String>,
    }
    fields! { File:
        path: String, kind: FileKind, text: Option<String>, problem: Option<String>,
        modified_ms: Option<i64>, repairs: Vec<Repair>,
    }
    fields! { FileView<'static>:
        path: &'static str, kind: FileKind, text: Option<&'static str>,
        problem: Option<&'static str>, modified_ms: Option<i64>, repairs: &'static [Repair],
    }
    variants! { FileKind: File, Dir }
    variants! { Gap: AssignmentOnly, NoOffsets, AssignmentCut, Incomplete, UnreadFiles }
    fields! { Volume:
        root: String, assignment: Option<Content<AssignmentFile>>, groups: Vec<GroupFile>,
        nested_groups: Vec<GroupFile>, slots: Vec<SlotFile>, strays: Vec<Stray>, unread: Vec<(String, Option<String>)>,
        outside: Vec<String>, is_assignment_only: bool, lacks_offsets_folder: bool,
        repairs: BTreeSet<Repair>, assignment_modified_ms: Option<i64>,
        newest_modified_ms: Option<i64>,
    }
    type FileContent = Content<AssignmentFile>;
    variants! { FileContent: Loaded, Empty, Refused, Unreadable, Directory }
    fields! { AssignmentFile: assignment: Arc<Assignment>, json: Arc<JsonIndex> }
    fields! { GroupFile:
        group_id: String, path: String, modified_ms: Option<i64>,
    }
    fields! { SlotFile: slot: u32, path: String, modified_ms: Option<i64>, }
    fields! { Stray: path: String, kind: StrayKind, text: Option<String>, problem: Option<String> }
    variants! { StrayKind: Leftover, NfsTombstone, NoSlot, Other }
    fields! { Layout:
        files: &'static [&'static str], folders: &'static [&'static str],
        endings: &'static [&'static str], secrets: &'static [&'static str],
        mounts: &'static [&'static str],
    }
    methods! { FindingKind:
        code: fn(&FindingKind) -> &'static str, is_overview: fn(&FindingKind) -> bool,
    }
    methods! { Finding:
        command: fn(&Finding) -> Option<String>, code: fn(&Finding) -> &'static str,
        excerpt_start: fn(&Finding) -> Option<Pos>, advice_message: fn(&Finding) -> Message,
        advice: fn(&Finding) -> String, repair: fn(&Finding, &str) -> Option<String>,
    }
    methods! { File:
        from_bytes: fn(String, Vec<u8>, Locale) -> File, truncation: fn(&[File], String) -> File,
        view: fn(&File) -> FileView<'_>,
    }
    methods! { Gap:
        is_damage: fn(&Gap) -> bool, redacted: fn(Gap) -> Gap, message: fn(&Gap) -> Message,
    }
    methods! { Volume:
        gaps: fn(&Volume) -> Vec<Gap>, read: fn(Vec<File>) -> Volume,
        texts: fn(&Volume, &[File]) -> BTreeMap<String, String>,
        accepted: fn(&Volume) -> Option<&Arc<Assignment>>, knows_group: fn(&Volume, &str) -> bool,
        has_all_groups: fn(&Volume) -> bool,
        file_of: for<'a> fn(&'a Volume, &str) -> Option<&'a GroupFile>,
    }
    methods! { Reader:
        take: fn(&mut Reader, FileView<'_>), add: fn(&mut Reader, File),
        step: fn(&mut Reader) -> bool, finish: fn(Reader) -> Volume,
    }
    items! {
        lint: fn(&str, &Rules) -> Result<Vec<Finding>, JsonError>,
        finding_kinds: fn() -> &'static [&'static FindingKind], command_legend: fn() -> Message,
        shell_word: fn(&str, &str) -> String,
        next_recompute: fn(&Volume, &LazyReport, Range<usize>) -> Vec<Move>,
        may_open: fn(&str) -> bool, is_at_top: fn(&str, bool) -> bool, is_secret: fn(&str) -> bool,
    }
    items! { LAYOUT: Layout, NOT_UTF8: &str }
}

mod volume_report {
    use orrery::volume::report::*;

    use super::{
        Arc, Finding, FindingKind, Health, KindSummary, Message, NonZeroU32, Severity, Tier, View,
        Volume, WallTime,
    };

    fields! { LazyReport: report: Report, view: Option<Arc<View>> }
    fields! { Options: now: Option<WallTime>, transaction_slots: Option<NonZeroU32> }
    fields! { Report:
        verdict: Verdict, snapshot_time: Option<String>, transaction_slots: Option<u32>,
        assignment_accepted: bool, assignment_version: Option<i64>, controller_epoch: Option<i64>,
        controller: Option<String>, generated_at: Option<String>, brokers: Vec<BrokerReport>,
        groups: Vec<GroupReport>, transactions: Vec<TransactionReport>, findings: Vec<Finding>,
        totals: Totals,
    }
    fields! { BrokerReport:
        id: String, slot: u32, health: Health, last_seen: String, groups: u32, explicit: u32,
        transactions: u32, partitions: u32,
    }
    fields! { GroupReport:
        group_id: String, owner: Option<String>, served: bool, tier: Tier, entries: u32,
        hash_answer: Option<String>, home_broker: Option<String>, file: Option<FileReport>,
        offsets: Vec<OffsetReport>, oddities: Vec<&'static str>,
    }
    fields! { FileReport: loads: bool, keys_in_file: u32, reachable_offsets: u32 }
    fields! { OffsetReport:
        topic: String, partition: i32, offset: String, metadata: Option<String>,
    }
    fields! { TransactionReport:
        transactional_id: String, coordinator: Option<String>, slot: u32, state: &'static str,
        producer_id: String, epoch: i16, groups: Vec<String>,
    }
    fields! { Totals:
        groups: u32, explicit: u32, hash: u32, unserved: u32, entries: u32, files: u32,
        offsets: u32, transactions: u32, errors: u32, warnings: u32, infos: u32,
    }
    fields! { Verdict:
        status: Status, headline: Message, summary: Vec<Message>, unchecked: Vec<Message>,
        unchecked_severity: Option<Severity>,
    }
    variants! { Status: Errors, Warnings, Incomplete, Degraded, Inconclusive, Healthy }
    methods! { Analysis:
        new: fn(&Volume) -> Analysis, with_options: fn(&Volume, Options) -> Analysis,
        step: fn(&mut Analysis, &Volume) -> bool, progress: fn(&Analysis) -> (usize, usize),
        finish: fn(Analysis, &Volume) -> LazyReport,
    }
    methods! { LazyReport:
        of: fn(&Volume, Options) -> LazyReport, len: fn(&LazyReport) -> usize,
        is_empty: fn(&LazyReport) -> bool,
        group_index: fn(&LazyReport, &Volume, &str) -> Option<usize>,
        group_kinds: fn(&LazyReport, &Volume, usize) -> Vec<&'static FindingKind>,
        group_findings: fn(&LazyReport, &Volume, &str) -> Vec<Finding>,
        finding_count: fn(&LazyReport) -> usize,
        findings_by_kind: fn(&LazyReport, usize) -> Vec<KindSummary>,
    }
    items! {
        analyze: fn(&Volume) -> Report, analyze_with: fn(&Volume, Options) -> Report,
        view_of: fn(&Volume) -> Option<View>, group_ids: fn(&Volume) -> Vec<&str>,
    }
}

mod volume_diff {
    use orrery::volume::diff::*;

    use super::{Arc, Message, Move, Range, Volume};

    fields! { Diff:
        moved: Vec<Move>, only_before: Vec<String>, only_after: Vec<String>, totals: DiffTotals,
        gaps: DiffGaps, reversed: bool,
    }
    fields! { DiffGaps: before: Vec<Message>, after: Vec<Message> }
    fields! { DiffTotals: groups: u32, moved: u32, stayed: u32, only_before: u32, only_after: u32 }
    fields! { LazyDiff:
        only_before: Vec<Arc<str>>, only_after: Vec<Arc<str>>, gaps: DiffGaps, reversed: bool,
    }
    methods! { LazyDiff:
        of: fn(&Volume, &Volume) -> LazyDiff, exclude_created_and_deleted: fn(&mut LazyDiff),
        moves: fn(&LazyDiff, Range<usize>) -> Vec<Move>, totals: fn(&LazyDiff) -> DiffTotals,
    }
    items! { diff: fn(&Volume, &Volume) -> Diff }
}

mod plan {
    use orrery::plan::*;

    use super::{
        Arc, Assignment, BTreeMap, Gap, Message, ModelError, Move, Rules, Simulation, Totals,
        Volume,
    };

    fields! { Consumers:
        count: u32, heartbeat_interval_ms: u32, session_timeout_ms: u32, max_poll_interval_ms: u32,
        partitions: u32,
    }
    variants! { Metric: Moved, Touched, Unserved, Unowned, Recovery }
    fields! { Limit: metric: Metric, limit: u64 }
    fields! { Gate: limit: Limit, value: u64, status: GateStatus, text: Message }
    variants! { GateStatus: Passed, Exceeded, Unknown }
    variants! { Change: Restart, Down, Drain, Add, Remove, Rule }
    variants! { BrokerSelection: All, These }
    variants! { AllKeyword: All }
    variants! { ShutdownMode: Crash, Replace, Kill, Drain }
    variants! { Active: Inferred, Entries, All, These }
    fields! { PlanOptions: active: Active, consumers: Consumers, rules: Rules, limits: Vec<Limit> }
    fields! { Forecast: verdict: Verdict, gates: Vec<Gate>, plan: Plan }
    fields! { Plan:
        assumption: Message, groups: u32, moved: Vec<Move>, steps: Vec<PlanStep>, moves: u32,
        touched: u32, load: Vec<Load>, bill: impact::Impact,
    }
    fields! { PlanStep:
        code: &'static str, action: Message, brokers: Vec<String>, version: Option<i64>,
        moved: Vec<Move>, unserved: u32, load: Vec<Load>, bill: impact::Impact,
    }
    fields! { Load: broker: Arc<str>, entries: u32, hash: u32, is_listed: bool, is_alive: bool }
    fields! { Cost:
        moves: u32, max_group_moves: u32, fullest: Option<(Arc<str>, u32)>, end: (u32, u32),
    }
    fields! { Order: brokers: Vec<String>, moves: u32, exhaustive: bool, text: Message }
    fields! { Rollout:
        verdict: Verdict, gates: Vec<Gate>, plan: Plan, consumers: Message,
        wrong: Vec<VariantOutcome>, order: Option<Order>,
    }
    fields! { VariantOutcome:
        rule: &'static str, variant: &'static str, moves: Option<u32>, unserved: Option<u32>,
        text: Message,
    }
    fields! { PlanStart:
        assignment: Arc<Assignment>, groups: BTreeMap<Arc<str>, GroupFacts>, gaps: Vec<Gap>,
        health: VolumeHealth, frozen_brokers: Option<Vec<String>>,
    }
    fields! { GroupFacts: partitions: u32, last_use: LastUse }
    variants! { LastUse: Current, Previous, Unused, Unknown }
    fields! { Verdict:
        headline: Message, effects: Vec<Message>, warnings: Vec<Message>, assumptions: Vec<Message>,
    }
    methods! { VolumeHealth:
        of: fn(&Volume) -> VolumeHealth, of_analyzed: fn(&Volume, &Totals, &[&str]) -> VolumeHealth,
    }
    methods! { Load: groups: fn(&Load) -> u32 }
    methods! { PlanStep: explanation: fn(&PlanStep) -> Vec<Message> }
    methods! { Plan: unserved: fn(&Plan) -> u32, cost: fn(&Plan) -> Cost }
    methods! { PlanStart:
        of_volume: fn(&Volume, VolumeHealth) -> Option<PlanStart>,
        of_simulation: fn(&Simulation, Option<PlanStart>) -> Option<PlanStart>,
    }
    items! {
        plan: fn(&PlanStart, &[Change], &PlanOptions) -> Result<Forecast, ModelError>,
        rollout: fn(&PlanStart, &[Change], &PlanOptions) -> Result<Rollout, ModelError>,
    }
    fields! { impact::Impact:
        rebalances: u32, unmeasured_rebalances: u32, refusals: Vec<impact::ErrorCount>,
        unowned_seconds: u64, recovery_seconds: u64,
    }
}

mod assignor {
    use orrery::assignor::*;

    use super::{Arc, BTreeMap, Subscription};

    fields! { Group:
        topics: BTreeMap<Arc<str>, Topic>, members: Vec<Member>, generation_seen: Option<i32>,
    }
    fields! { Topic: partitions: u32, racks: Vec<Vec<Arc<str>>>, id: u128 }
    fields! { Member:
        id: Arc<str>, instance: Option<Arc<str>>, rack: Option<Arc<str>>, topics: Vec<Arc<str>>,
        owned: Vec<Partition>, generation: i32, subscription_generation: i32,
    }
    fields! { Partition: topic: Arc<str>, partition: i32 }
    variants! { Assignor: Range, RoundRobin, Sticky, CooperativeSticky, Uniform, ServerRange }
    variants! { SubscriptionType: Homogeneous, Heterogeneous }
    fields! { AssignedPartition: partition: Partition, member: usize, why: Why }
    variants! { Why: Kept, Share, Extra, Rack, Balanced, Moved, Withheld }
    variants! { Exception: IllegalState, PartitionAssignor, NullPointer }
    fields! { Report:
        assignor: Assignor, exception: Option<Exception>, members: Vec<MemberAssignment>,
        partitions: Vec<Row>, totals: Totals,
    }
    fields! { MemberAssignment:
        member_id: Arc<str>, count: u32, kept: u32, lost: u32, topics: Vec<TopicPartitions>,
    }
    fields! { TopicPartitions: topic: Arc<str>, partitions: Vec<i32> }
    fields! { Row:
        topic: Arc<str>, partition: i32, to: Arc<str>, from: Option<Arc<str>>, why: Why,
    }
    fields! { Totals:
        partitions: u32, kept: u32, moved: u32, withheld: u32, least: u32, most: u32,
    }
    fields! { Difference:
        topic: Arc<str>, partition: i32, left: Option<Arc<str>>, right: Option<Arc<str>>,
    }
    methods! { Topic: of: fn(u32) -> Topic }
    methods! { Assignor:
        as_str: fn(Assignor) -> &'static str, from_name: fn(&str) -> Option<Assignor>,
        from_setting: fn(&str) -> Option<Assignor>,
        assign: fn(Assignor, &Group) -> Result<Vec<AssignedPartition>, Exception>,
    }
    methods! { Why: as_str: fn(Why) -> &'static str }
    methods! { Exception: as_str: fn(Exception) -> &'static str }
    methods! { Report: of: fn(Assignor, &Group) -> Report, next: fn(&Report, &Group) -> Group }
    methods! { Member: read: fn(Assignor, Arc<str>, Option<Arc<str>>, &Subscription) -> Member }
    items! {
        differences: fn(&Report, &Report) -> Vec<Difference>,
        rebalance: fn(Assignor, Group) -> Vec<Report>,
        user_data: fn(Assignor, Option<&[Partition]>, i32) -> Option<Vec<u8>>,
    }
}
