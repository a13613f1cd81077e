//! Entered values fill in commands. tests/e2e/fields.test.mjs runs such commands in a shell.

use orrery_measure::answer::{Command, Entered, Source, Target, Variable};
use orrery_model::base::messages::Locale;

fn entered<const N: usize>(values: [(Variable, &str); N]) -> Entered {
    values.map(|(variable, value)| (variable, value.to_owned())).into()
}

#[test]
fn an_entered_value_replaces_that_of_the_copy_and_an_emptied_field_leaves_the_variable() {
    let source = Source::Kaas {
        release: "prod".into(),
        namespace: Some("kafka".into()),
        context: None,
        state_directory: "/cluster".into(),
        stateful_set: Some("brokers".into()),
    };
    let target = Target { source: Some(source), ..Target::default() };
    for (values, expected) in [
        (entered([]), "kubectl -n kafka describe pod brokers-1"),
        (entered([(Variable::Release, "test")]), "kubectl -n kafka describe pod test-kaas-1"),
        (
            entered([(Variable::Release, ""), (Variable::Namespace, "")]),
            r#"kubectl describe pod "${RELEASE:?}-kaas-1""#,
        ),
    ] {
        let filled =
            Command::DescribePod(Some("kaas-1".into())).filled(&target, &values, Locale::English);
        assert_eq!(filled.text, expected);
        assert_eq!(
            Vec::from_iter(filled.fields),
            [
                (Variable::Release, Some("prod".into())),
                (Variable::Namespace, Some("kafka".into())),
                (Variable::Context, None)
            ]
        );
    }
}

#[test]
fn a_command_in_a_sentence_is_filled_in_except_within_a_name() {
    let values = entered([
        (Variable::Bootstrap, "b:1"),
        (Variable::Principal, "a b"),
        (Variable::Namespace, "n"),
    ]);
    let sentence = r#"Run `acls --bootstrap-server "${BOOTSTRAP:?}" --group $'"${PRINCIPAL:?}"' "User:${PRINCIPAL:?}"` or `kubectl logs "${POD:?}"`."#;
    let filled = Target::default().filled_sentence(sentence, &values);
    assert_eq!(
        filled.text,
        r#"Run `acls --bootstrap-server b:1 --group $'"${PRINCIPAL:?}"' $'User:a b'` or `kubectl -n n logs "${POD:?}"`."#
    );
    assert_eq!(filled.fields.len(), 6);
}
