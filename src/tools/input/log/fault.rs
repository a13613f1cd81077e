//! Reads from an error why more than one record fails, and which setting it names.

use std::sync::LazyLock;

use regex::{Regex, RegexSet};

/// A reason for which valid records fail too. If a line shows several, the first applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// A system that the application calls refuses its credentials.
    Login,
    /// Such a system is down, slow or refuses the work.
    Outage,
    /// A schema could not be fetched, for another or an unknown reason.
    Schema,
    /// A setting or a class does not suit the records.
    Setup,
}

const WORDINGS: [(Fault, &str); 4] = [
    (
        Fault::Login,
        "(?:[Cc]ode|[Ss]tatus)[ :=\"]{0,3}40[13](?:0[0-9])?(?:[^0-9]|$)|40[13] (?:Unauthorized|Forbidden)|: Unauthorized(?:[^A-Za-z ]|$)\
        |password authentication failed|Access denied for user",
    ),
    (
        Fault::Outage,
        "onnection (?:refused|reset|timed out)|onnect timed out|Read timed out|Flush timeout\
        |ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENOTFOUND|SocketTimeoutException|UnknownHostException|NoRouteToHostException\
        |PKIX path|SSLHandshakeException|CERTIFICATE_VERIFY_FAILED|(?:error|status) code:? 50[0-4]\
        |Name or service not known|no such host|Service Unavailable|Bad Gateway|Gateway Time|Too Many Requests\
        |Communications link failure|Connection is not available|JDBC Connection|SQLTransientConnectionException",
    ),
    (
        Fault::Schema,
        "Error retrieving [A-Za-z ]*schema|SchemaRegistry[A-Za-z]*(?:Error|Exception)|rest\\.exceptions\\.RestClientException",
    ),
    (
        Fault::Setup,
        "not in the trusted packages|no default type provided|default Serdes|Size of data received by|ConfigException|ClassNotFoundException|NoClassDefFoundError",
    ),
];

impl Fault {
    pub(super) fn shown_in(text: &str) -> Option<Self> {
        static ALL: LazyLock<Option<RegexSet>> =
            LazyLock::new(|| RegexSet::new(WORDINGS.map(|(_, words)| words)).ok());
        // Jackson quotes the record after this.
        let text = text.split("[Source:").next()?;
        let first = ALL.as_ref()?.matches(text).into_iter().next();
        let shown = first.and_then(|index| Some(WORDINGS.get(index)?.0));
        shown.or_else(|| setting_in(text).map(|_| Self::Setup))
    }
}

/// Parts of the names of the settings that drop records. Exceptions recommend those too.
const DISCARDING: [&str; 12] = [
    "behavior.on",
    "discard",
    "drop",
    "error",
    "exception",
    "failure",
    "filter",
    "ignor",
    "invalid",
    "offset.reset",
    "skip",
    "tolerance",
];
const NAME_BYTES_MAX: usize = 80;

/// The first dotted name that the words around it show to be a setting, unless that setting drops records.
pub(super) fn setting_in(text: &str) -> Option<&str> {
    static MENTION: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let (noun, name) = (
            "[Cc]onfig(?:uration)?|[Ss]etting|[Pp]roperty|[Oo]ption|[Pp]arameter",
            r"([0-9A-Za-z_-]+(?:\.[0-9A-Za-z_-]+)+)",
        );
        let before = format!("{noun}|[Ss]et|[Ee]nable|[Ii]ncrease|[Cc]onfigure(?:d with)?");
        let after = format!(
            "=(?:true|false)|['\"`]? (?:{noun}|must be|is (?:not )?(?:set|enabled|disabled))"
        );
        Regex::new(&format!("(?-u:\\b)(?:{before}):? (?:the )?['\"`]?{name}|{name}(?:{after})"))
            .ok()
    });
    let is_setting = |name: &&str| {
        let is_part =
            |parts: &[&str], part: Option<&str>| part.is_some_and(|own| parts.contains(&own));
        name.len() <= NAME_BYTES_MAX
            && name.starts_with(char::is_lowercase)
            && !name.contains(char::is_uppercase)
            && !is_part(&["com", "io", "java", "org"], name.split('.').next())
            && !is_part(&["conf", "properties", "xml", "yaml", "yml"], name.rsplit('.').next())
            && !DISCARDING.iter().any(|part| name.contains(part))
    };
    let mentions = MENTION.as_ref()?.captures_iter(text);
    mentions
        .filter_map(|found| Some(found.get(1).or_else(|| found.get(2))?.as_str()))
        .find(is_setting)
}
