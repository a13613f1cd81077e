//! What an answer takes from the exception of a failed record.

use orrery_diagnose::Options;
use orrery_model::base::messages::Locale;

use super::inputs;

/// The reason of the answer, if a record cannot be deserialized for this cause.
fn reason(cause: &str, redact: bool) -> String {
    let log = format!(
        "09:00:05 ERROR Error deserializing VALUE for partition t-0 at offset 7.\nCaused by: com.acme.FormatException: {cause}"
    );
    let answer = inputs(&[log]).investigate(Options { redact }).answer();
    answer.cause().unwrap().text_in(Locale::English)
}

#[test]
fn a_setting_that_the_exception_names_is_shown_unless_names_are_redacted() {
    for cause in [
        "To read plain data, set a.b.c=false.",
        "It is larger than 7, which is the value of the a.b.c configuration.",
        r#"Missing required configuration "a.b.c" which has no default value."#,
        "Sink 's' is configured with 'a.b.c=none' and therefore requires a key",
        "Value must be a Struct when a.b.c is enabled",
    ] {
        assert!(reason(cause, false).contains("`a.b.c`"), "{cause}");
        assert!(!reason(cause, true).contains("a.b.c"), "{cause}");
    }
}

#[test]
fn neither_another_name_nor_a_setting_that_drops_records_is_shown() {
    for cause in [
        "If you would rather continue, please set the deserialization.exception.handler appropriately.",
        "To ignore such records, change the configuration property 'behavior.on.null.values' to 'ignore'",
        "Set errors.tolerance=all",
        "Bad offset tide.readings-0",
        "Cannot load configuration com.acme.Settings or config application.yml",
    ] {
        assert!(!reason(cause, false).contains('`'), "{cause}");
    }
}
