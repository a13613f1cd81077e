//! DescribeConfigs, AlterConfigs and IncrementalAlterConfigs. Only topics can be altered.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_configs_response::{
    DescribeConfigsResourceResult, DescribeConfigsResult,
};
use kafka_protocol::messages::incremental_alter_configs_request::AlterableConfig;
use kafka_protocol::messages::{
    AlterConfigsRequest, AlterConfigsResponse, DescribeConfigsRequest, DescribeConfigsResponse,
    IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse, alter_configs_response,
    incremental_alter_configs_response,
};
use kafka_protocol::protocol::StrBytes;
use orrery_model::base::messages::Message;

use super::{Handled, respond};
use crate::backend::Backend;
use crate::codec::{Frame, text};
use crate::keys;
use crate::limits::{self, CONFIG_RESOURCES};
use crate::settings::{self, Kind, Overrides, Settings, TOPIC_SETTINGS};

const TOPIC_RESOURCE: i8 = 2;
const BROKER_RESOURCE: i8 = 4;

// Where a value comes from.
const TOPIC_SOURCE: i8 = 1;
const BROKER_SOURCE: i8 = 4;
const DEFAULT_SOURCE: i8 = 5;

// The operations of IncrementalAlterConfigs.
const SET: i8 = 0;
const DELETE: i8 = 1;
const APPEND: i8 = 2;
const SUBTRACT: i8 = 3;

pub(super) fn describe(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: DescribeConfigsRequest = frame.decode()?;
    if request.resources.len() > CONFIG_RESOURCES {
        return Err(frame.header.invalid(limits::exceeded(keys::LAB_RESOURCES, CONFIG_RESOURCES)));
    }
    let results = request.resources.iter().map(|resource| {
        let name = resource.resource_name.as_str();
        let mut result = DescribeConfigsResult::default()
            .with_error_message(None)
            .with_resource_type(resource.resource_type)
            .with_resource_name(resource.resource_name.clone());
        match resource.resource_type {
            TOPIC_RESOURCE if backend.topology.topics.contains_key(name) => {
                result.configs = of_topic(&backend.settings, name).collect();
            }
            TOPIC_RESOURCE => result.error_code = ResponseError::UnknownTopicOrPartition.code(),
            BROKER_RESOURCE if !name.is_empty() => {
                let entries = backend
                    .settings
                    .of_broker()
                    .map(|(name, value)| entry(name, &value, BROKER_SOURCE).with_read_only(true));
                result.configs = entries.into();
            }
            _ => {}
        }
        let wanted = resource.configuration_keys.as_deref().unwrap_or_default();
        result.configs.retain(|setting| wanted.is_empty() || wanted.contains(&setting.name));
        result
    });
    respond(frame.header, &DescribeConfigsResponse::default().with_results(results.collect()))
}

fn entry(name: &str, value: &str, source: i8) -> DescribeConfigsResourceResult {
    DescribeConfigsResourceResult::default()
        .with_name(text(name))
        .with_value(Some(text(value)))
        .with_config_source(source)
        .with_documentation(None)
}

pub(super) fn of_topic(
    settings: &Settings,
    topic: &str,
) -> impl Iterator<Item = DescribeConfigsResourceResult> {
    TOPIC_SETTINGS.iter().map(move |(name, _, kind)| {
        let entry = match settings.own(topic, name) {
            Some(value) => entry(name, value, TOPIC_SOURCE),
            None => entry(name, &settings.default_of(name), DEFAULT_SOURCE),
        };
        entry.with_config_type(match kind {
            Kind::Flag => 1,
            Kind::OneOf(_) => 2,
            Kind::Int(_) | Kind::Level(..) => 3,
            Kind::Long(_) => 5,
            Kind::Ratio => 6,
            Kind::List(_) | Kind::Replicas => 7,
        })
    })
}

/// Replaces all settings of each topic.
pub(super) fn alter(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: AlterConfigsRequest = frame.decode()?;
    let results = request.resources.iter().map(|resource| {
        let mut overrides = Overrides::new();
        let checked = resource.configs.iter().try_for_each(|config| {
            overrides.extend([settings::checked(&config.name, config.value.as_deref())?]);
            Ok(())
        });
        let target = (resource.resource_type, resource.resource_name.as_str());
        let (error, message) =
            store(backend, target, checked.map(|()| overrides), request.validate_only);
        alter_configs_response::AlterConfigsResourceResponse::default()
            .with_resource_type(resource.resource_type)
            .with_resource_name(resource.resource_name.clone())
            .with_error_code(error)
            .with_error_message(message)
    });
    respond(frame.header, &AlterConfigsResponse::default().with_responses(results.collect()))
}

pub(super) fn alter_incrementally(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: IncrementalAlterConfigsRequest = frame.decode()?;
    let results = request.resources.iter().map(|resource| {
        let target = (resource.resource_type, resource.resource_name.as_str());
        let mut overrides = backend.settings.topics.get(target.1).cloned().unwrap_or_default();
        let mut changes = resource.configs.iter();
        let checked = changes.try_for_each(|config| change(&mut overrides, config));
        let (error, message) =
            store(backend, target, checked.map(|()| overrides), request.validate_only);
        incremental_alter_configs_response::AlterConfigsResourceResponse::default()
            .with_resource_type(resource.resource_type)
            .with_resource_name(resource.resource_name.clone())
            .with_error_code(error)
            .with_error_message(message)
    });
    respond(
        frame.header,
        &IncrementalAlterConfigsResponse::default().with_responses(results.collect()),
    )
}

fn change(overrides: &mut Overrides, config: &AlterableConfig) -> Result<(), Message> {
    let (name, default, kind) = settings::find(&config.name)?;
    let value = match (config.config_operation, kind, config.value.as_deref()) {
        (DELETE, ..) => {
            overrides.remove(name);
            return Ok(());
        }
        (SET, _, value) => value.map(str::to_owned),
        (operation @ (APPEND | SUBTRACT), Kind::List(_) | Kind::Replicas, Some(value)) => {
            let current = settings::items(overrides.get(name).map_or(default, String::as_str));
            let others = current.filter(|item| settings::items(value).all(|given| given != *item));
            let added = settings::items(value).filter(|_| operation == APPEND);
            Some(Vec::from_iter(others.chain(added)).join(","))
        }
        _ => return Err(Message::new(keys::LAB_TOPIC_SETTING_OPERATION).with("name", name)),
    };
    overrides.extend([settings::checked(name, value.as_deref())?]);
    Ok(())
}

/// Returns the error code and message of the response.
fn store(
    backend: &mut Backend,
    (resource, topic): (i8, &str),
    overrides: Result<Overrides, Message>,
    validate_only: bool,
) -> (i16, Option<StrBytes>) {
    let overrides = overrides.and_then(|all| settings::check_together(&all).map(|()| all));
    let (error, reason) = match overrides {
        _ if resource != TOPIC_RESOURCE => {
            (ResponseError::InvalidRequest, Some(keys::LAB_ONLY_TOPIC_SETTINGS.into()))
        }
        _ if !backend.topology.topics.contains_key(topic) => {
            (ResponseError::UnknownTopicOrPartition, None)
        }
        Err(reason) => (ResponseError::InvalidConfig, Some(reason)),
        Ok(_) if validate_only => return (0, None),
        Ok(overrides) => {
            backend.settings.topics.insert(topic.into(), overrides);
            return (0, None);
        }
    };
    (error.code(), reason.map(|reason| text(&reason.text())))
}
