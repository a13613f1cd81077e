//! The marks that a chat, a ticket or a mail puts at the start and the end of a line.

/// A line without those marks. It keeps its indentation.
pub(crate) struct Line<'a> {
    pub text: &'a str,
    /// Whether a block of code starts or ends after it.
    pub has_fence: bool,
}

const JIRA_BLOCKS: [&str; 4] = ["{code", "{noformat", "{quote", "{panel"];
const ENDS: [&str; 5] = ["```", "{code}", "{noformat}", "{quote}", "{panel}"];

impl<'a> Line<'a> {
    /// Slack and Jira also put the marks of a block on its first and last line.
    pub fn of(line: &'a str) -> Self {
        let mut text = line;
        while let Some(quoted) = unquoted(text) {
            text = quoted;
        }
        let opened = after_fence(text.trim_ascii_start());
        let text = opened.unwrap_or(text);
        let closed = before_fence(text.trim_ascii_end());
        Self { text: closed.unwrap_or(text), has_fence: closed.is_some() || opened == Some("") }
    }
}

/// The line with one level of quotation less.
fn unquoted(line: &str) -> Option<&str> {
    let rest = line.strip_prefix('>')?;
    let is_bare = rest.starts_with('>') || rest.trim_end().is_empty();
    rest.strip_prefix(' ').or(is_bare.then_some(rest))
}

fn after_fence(line: &str) -> Option<&str> {
    let is_language = |word| LANGUAGES.split(' ').any(|name| name.eq_ignore_ascii_case(word));
    match line.as_bytes() {
        [b'`', b'`', b'`', ..] | [b'~', b'~', b'~', ..] => {
            let code = line.trim_start_matches(['`', '~']).trim_end().trim_end_matches(EDITED);
            Some(if code.is_empty() || is_language(code.trim()) { "" } else { code })
        }
        [b'{', ..] if is_jira_block(line) => {
            line.split_once('}').map(|(_, code)| code.trim_end_matches('\r'))
        }
        _ => None,
    }
}

/// What follows a fence of Markdown. In Slack, any other word there is the first of the paste.
const LANGUAGES: &str = "bash console csv diff env go ini java javascript js json json5 jsonc log logs none output plain plaintext \
                         powershell properties python sh shell shell-session text txt yaml yml zsh";

/// Slack adds this to a message that was changed.
const EDITED: &str = " (edited)";

fn before_fence(line: &str) -> Option<&str> {
    if !matches!(line.as_bytes().last(), Some(b'`' | b'}' | b')')) {
        return None;
    }
    let line = line.strip_suffix(EDITED).unwrap_or(line);
    ENDS.iter().find_map(|end| line.strip_suffix(end))
}

/// Whether the text starts with a mark such as `{code}` or `{code:json}`.
pub(crate) fn is_jira_block(text: &str) -> bool {
    let mut rests = JIRA_BLOCKS.iter().filter_map(|name| text.strip_prefix(name));
    rests.any(|rest| rest.starts_with(['}', ':']))
}
