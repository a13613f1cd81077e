//! Text to paste that plays the session again with the package.

/// For a shell: writes the scenario, and plays it.
pub fn command_line(name: &str, scenario: &str) -> String {
    // No line of a scenario starts with a letter, so nothing in it ends the text.
    format!(
        "cat > {name}.json <<'SCENARIO'\n{scenario}SCENARIO\nnpx kaas-orrery run {name}.json --trace\n"
    )
}

/// For Node: a module that needs the package only.
pub fn node(scenario: &str) -> String {
    let text = scenario.replace('\\', "\\\\");
    let text = text.replace('`', "\\`").replace("${", "\\${");
    format!(
        "import {{ runScenario }} from \"kaas-orrery\";\n\nconst {{ trace }} = runScenario(`{text}`);\nconsole.log(trace.join(\"\\n\"));\n"
    )
}
