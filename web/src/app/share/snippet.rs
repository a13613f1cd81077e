//! Code that runs the scenario with the npm package.

/// Shell commands that write the scenario to a file and run it.
pub fn command_line(name: &str, scenario: &str) -> String {
    // No line of a scenario starts with a letter, so none can end the here-document.
    format!(
        "cat > {name}.json <<'SCENARIO'\n{scenario}SCENARIO\nnpx kaas-orrery run {name}.json --trace\n"
    )
}

/// A Node.js module that runs the scenario.
pub fn node(scenario: &str) -> String {
    let text = scenario.replace('\\', "\\\\");
    let text = text.replace('`', "\\`").replace("${", "\\${");
    format!(
        "import {{ runScenario }} from \"kaas-orrery\";\n\nconst {{ trace }} = runScenario(`{text}`);\nconsole.log(trace.join(\"\\n\"));\n"
    )
}
