//! The settings that each broker of Apache Kafka says it runs with.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::LazyLock;

use regex::Regex;

/// By broker id and name. A broker that was asked, but has not answered, has none.
pub type BrokerSettings = BTreeMap<u32, BTreeMap<String, String>>;

/// Reads the output of `kafka-configs --describe --all --entity-type brokers`, without what Kafka marks as sensitive.
///
/// The tool names a broker before it asks, and stops at the first that does not answer. Unless it `has_finished`, the last
/// broker's settings may be cut off.
#[must_use]
pub fn broker_settings(output: &str, has_finished: bool) -> BrokerSettings {
    let (mut all, mut broker) = (BrokerSettings::new(), None);
    // A value can have line breaks, and the synonyms that follow it repeat them.
    let (mut entry, mut is_in_synonyms) = (String::new(), false);
    for line in output.lines() {
        if line.starts_with("All configs for ") || line.starts_with("Default configs for ") {
            let id = line.strip_prefix("All configs for broker ");
            broker = id.and_then(|rest| rest.split(' ').next()?.parse().ok());
            all.extend(broker.map(|id| (id, BTreeMap::new())));
            (entry, is_in_synonyms) = (String::new(), false);
        } else if is_in_synonyms {
            is_in_synonyms = !line.trim_end().ends_with('}');
        } else if let Some((end, flags)) = line.split_once(" sensitive=") {
            let setting = std::mem::take(&mut entry) + end;
            is_in_synonyms = flags.contains("synonyms={") && !flags.trim_end().ends_with('}');
            if flags.starts_with("false ")
                && let Some((name, value)) = setting.trim_start().split_once('=')
                && let Some(own) = broker.and_then(|id| all.get_mut(&id))
            {
                own.insert(name.to_owned(), without_passwords(value));
            }
        } else if !entry.is_empty() || line.starts_with("  ") && line.contains('=') {
            entry.extend([line, "\n"]);
        }
    }
    if let Some(own) = broker.filter(|_| !has_finished).and_then(|id| all.get_mut(&id)) {
        own.clear();
    }
    all
}

/// Kafka does not mark a URL as sensitive, although it can have a password before its host or in its query.
pub(super) fn without_passwords(value: &str) -> String {
    static QUERY: LazyLock<Option<Regex>> = LazyLock::new(|| {
        Regex::new(r"([?&;][\w.-]*(?i:pass|pwd|secret|token|key|sig|cred|auth)[\w.-]*=)[^\s&;]*")
            .ok()
    });
    let Some((scheme, urls)) = value.split_once("://") else {
        return value.to_owned();
    };
    let urls = (QUERY.as_ref()).map(|query| query.replace_all(urls, "$1[hidden]"));
    let urls = urls.unwrap_or_default();
    let each = (urls.split("://")).map(|url| without_login(url).unwrap_or_else(|| url.to_owned()));
    format!("{scheme}://{}", Vec::from_iter(each).join("://"))
}

/// What follows a URL's scheme, without its password, or without a token that stands alone. `None` if it has neither.
fn without_login(text: &str) -> Option<String> {
    let (login, _) = text.rsplit_once('@')?;
    let user = login.split_inclusive(':').next()?;
    // A path can have an `@` too.
    if user.contains('/') || login.ends_with('/') {
        return None;
    }
    let kept = if user.ends_with(':') { user } else { "" };
    Some(format!("{kept}[hidden]{}", text.strip_prefix(login)?))
}

/// Whether a value can have no host, path or other name in it.
pub(crate) fn is_anonymous(value: &str) -> bool {
    let is_word = |word: &str| ["true", "false", "null", "", "delete", "compact"].contains(&word);
    value.parse::<f64>().is_ok() || value.split(',').map(str::trim).all(is_word)
}

/// The value of a setting without the IP addresses of listeners, which a pod gets anew on each node. A local address is no such one.
#[must_use]
pub fn without_node_addresses(setting: &str, value: &str) -> String {
    let listener = |text: &str| {
        let (name, address) = text.split_once("://").filter(|_| setting.ends_with("listeners"))?;
        let address: SocketAddr = address.trim().parse().ok()?;
        let is_local = address.ip().is_loopback() || address.ip().is_unspecified();
        (!is_local).then(|| format!("{name}://*:{}", address.port()))
    };
    let each = value.split(',').map(|text| listener(text).unwrap_or_else(|| text.to_owned()));
    Vec::from_iter(each).join(",")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_neither_a_sensitive_value_nor_a_part_of_an_answer() {
        let output = "All configs for broker 1 are:
  listeners=A://h:1,B://h:2 sensitive=false synonyms={STATIC_BROKER_CONFIG:listeners=A://h:1,B://h:2}
  ssl.key.password=s3cret sensitive=true synonyms={}
All configs for broker 2 are:
  log.retention.hours=168 sensitive=false synonyms={}";
        let listeners = BTreeMap::from([("listeners".into(), "A://h:1,B://h:2".into())]);
        assert_eq!(broker_settings(output, false), [(1, listeners), (2, BTreeMap::new())].into());
        assert_eq!(broker_settings(output, true)[&2]["log.retention.hours"], "168");
    }

    #[test]
    fn a_url_loses_its_password_and_nothing_else() {
        for (url, masked) in [
            ("https://me:s3cret@host/token", "https://me:[hidden]@host/token"),
            ("https://me:s3:c@t@host:8443", "https://me:[hidden]@host:8443"),
            ("https://me:s3c/ret@host/token", "https://me:[hidden]@host/token"),
            ("https://me@corp.test:s3cret@host", "https://me@corp.test:[hidden]@host"),
            ("https://me:2024/s3:7@host", "https://me:[hidden]@host"),
            ("https://t0ken@host", "https://[hidden]@host"),
            ("https://h/t?credential=a@b", "https://h/t?credential=[hidden]"),
            ("a://h:1,b://:s3cret@i:2", "a://h:1,b://:[hidden]@i:2"),
            (
                "https://h/t?id=7&client_secret=s3&x=1",
                "https://h/t?id=7&client_secret=[hidden]&x=1",
            ),
        ] {
            assert_eq!(without_passwords(url), masked);
            assert_eq!(without_passwords(masked), masked);
        }
        for plain in [
            "A://h:1,B://[::1]:2",
            "1@h:9093,2@i:9093",
            "https://h:8443/@me",
            "https://h/users/me@corp.test",
        ] {
            assert_eq!(without_passwords(plain), plain);
        }
    }
}
