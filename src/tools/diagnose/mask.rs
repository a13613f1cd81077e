//! Hides secrets and the contents of records in a log line.

use std::borrow::Cow;
use std::sync::LazyLock;

use regex::Regex;

pub(super) const HIDDEN: &str = "[hidden]";
/// Noncharacters, which stand for the `@` of a JSON key and for the `y` of a key that is no secret while the expressions are applied.
const AT_OF_KEY: char = '\u{fdd0}';
const Y_OF_KEY: char = '\u{fdd1}';

/// What follows the first group of each expression is hidden, up to the end of the match.
const EXPRESSIONS: [&str; 17] = [
    // A JAAS entry, and the words of one that Kafka quotes when it cannot parse it.
    r"(?i)(LoginModule\b|Mechanism\{|(?:jaas|oauthbearer)[._-]?config\W{0,2}[=:]\s*).*",
    r"(?i)((?:for key|control flag|unable to find LoginModule class|No LoginModule found for):? ).*",
    r"(?i)(Invalid value ).* for configuration \S*(?:password|secret|jaas|key|token|user\.info)\S*",
    // The key, value, headers or payload of a record, and what parsers quote of one.
    r"(?i)(Record\(.*?\b(?:headers|key|value) ?= ?).*",
    r#"(?i)(\b(?:values|data|record|key|event|content|row)["']? ?[=:] ?)b?["'{\[(<].*"#,
    r#"(?i)(\b(?:message|msg|record|event|data|payload|row)["']?[=: ]+(?:b?["'])?|\bStruct)[{\[]["'{\w].*"#,
    r"(\b(?:[Pp]rocess(?:ing)?|[Hh]andl(?:e|ing)|[Cc]onsumed?|[Rr]eceived):? [A-Z]\w*[({\[])\w+=.*",
    // A quoted message, but not an "error message".
    r#"(?i)((?:^|[^r]|[^o]r)\s(?:message|msg)[=:] ?)b?["'].*"#,
    r#"(?i)(\b(?:payload|body|value|headers|record key|message key)["']? ?[=:] ?).*"#,
    r"(deserialize data |\[Source: |Unrecognized token |For input string: |Unexpected token |from String |Message \[|Failing row contains |Detail: Key ).*",
    // A value may contain any character, so it is hidden with all that follows it.
    r#"(?i)((?:pass(?:word|wd|phrase)|pwd|secret|credentials?|(?:api|access|private|secret|account|ssl|keystore)[._ -]?key|user[._-]?info)(?:[._-][\w.-]*|id|key|value|hash|pem|plain|text)?(?:["']?\s*(?:=>?|:)|["'],|>)\s*).*"#,
    // These words also start the names of topics, groups and Java packages, so few suffixes count.
    r#"(?i)((?:pass|token|signature|\bsig|cookie|\bauth(?:orization)?)(?:[._-]?(?:id|key|value|hash|hmac|header|plain|text)|(?-i:_[A-Z0-9_]+))?(?:["']?\s*(?:=>?|:)|["'],|>)\s*).*"#,
    r#"(?i)((?:\b(?:Bearer|Basic|password(?: is)?)|--(?:secret|token)) +)["']?[^\s"']*[0-9=_!@#$%-].*"#,
    // The user and password of a URL or an address.
    r"(://)\S*@",
    r"((?:^|\s)(?:-[uU] ?|--(?:proxy-)?user[ =]))[^\s:]+:.*",
    r#"(^|[\s=:(\[,"'])[\w.%+-]+[:/][^\s/<]+@"#,
    // Keys and tokens that are recognizable without a name.
    r"()(?:-----BEGIN .*|\beyJ[\w-]{8,}[\w.-]*|\b(?:[sr]k_(?:live|test)_|gh[opsur]_|github_pat_|glpat-|xox[abpr]-|AIza)[\w-]{8,}|hooks\.slack\.com/\S+|\b(?:AKIA|ASIA)[0-9A-Z]{16}\b|[A-Za-z0-9+/]{24,}[0-9+][A-Za-z0-9+/]{15,}=*)",
];

/// A line without its secrets and the contents of records. It is empty if it cannot be masked.
#[must_use]
pub fn without_secrets(line: &str) -> String {
    masked_part(line).unwrap_or_default()
}

/// Masks each part of these lengths, and the rest, by itself. `None` if the line cannot be masked.
pub(super) fn masked(line: &str, parts: &[usize]) -> Option<String> {
    match parts.first().and_then(|end| line.split_at_checked(*end)) {
        Some((part, rest)) => Some(masked_part(part)? + &masked(rest, parts.get(1..)?)?),
        None => masked_part(line),
    }
}

fn masked_part(line: &str) -> Option<String> {
    static RULES: LazyLock<Option<Vec<Regex>>> = LazyLock::new(|| {
        EXPRESSIONS.iter().map(|expression| Regex::new(expression).ok()).collect()
    });
    static CLIENT_MESSAGE: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let contexts = "thrd:|(?:Consumer|Producer|Worker) (?:client|instance)Id=|GroupCoordinator |[Ss]arama]";
        Regex::new(&format!(
            r#"(?i:\b(?:message|msg))["']?[=: ]+["']?(?<context>\[(?:{contexts}))"#
        ))
        .ok()
    });
    static JSON_KEY: LazyLock<Option<Regex>> =
        LazyLock::new(|| Regex::new(r#""@(\w+\\*"\s*:)"#).ok());
    static PUBLIC_KEY: LazyLock<Option<Regex>> = LazyLock::new(|| {
        Regex::new(r#"(Coordinator\(ke)y(=)|(?i)(api_?ke)y("?[=:](?:(?-i:[A-Z_]{4,40})|\d{1,2}), ?"?(?:request)?api_?version)"#).ok()
    });
    // Druid quotes Kafka's exception as "with message [...]", which is no payload.
    let mut text =
        line.replace(['\n', '\t'], " ").replace("Exception with message [", "Exception: [");
    // The key of a coordinator is the group's id, and that of a request header is the request's name or number.
    text = PUBLIC_KEY
        .as_ref()?
        .replace_all(&text, format!("${{1}}${{3}}{Y_OF_KEY}${{2}}${{4}}"))
        .into_owned();
    // A logger's own field for the client's message, as in .NET, is none either.
    if let Some(field) = CLIENT_MESSAGE.as_ref() {
        text = field.replace_all(&text, "$context").into_owned();
    }
    // The `@` of a JSON key, as in Serilog's `"@t":`, ends no user name.
    text = JSON_KEY.as_ref()?.replace_all(&text, format!("\"{AT_OF_KEY}$1")).into_owned();
    for rule in RULES.as_ref()? {
        if let Cow::Owned(changed) = rule.replace_all(&text, format!("${{1}}{HIDDEN}")) {
            text = changed;
        }
    }
    Some(text.replace(AT_OF_KEY, "@").replace(Y_OF_KEY, "y"))
}

/// Also hides the email addresses and card numbers that an application's own line may have.
pub(super) fn without_personal_data(line: &str) -> Option<String> {
    static PERSONAL: LazyLock<Option<Regex>> = LazyLock::new(|| {
        Regex::new(r"[\w.+-]+@[\w-]+\.[\w.-]+|\b(?:[0-9]{4}[ -]?){3}[0-9]{3,4}\b").ok()
    });
    Some(PERSONAL.as_ref()?.replace_all(line, HIDDEN).into_owned())
}
