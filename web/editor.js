// The editor of assignment.json. It shows what it is given and tells what a person does; the core judges the text.
import * as commands from "@codemirror/commands";
import { json } from "@codemirror/lang-json";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { forEachDiagnostic, lintGutter, nextDiagnostic, previousDiagnostic, setDiagnostics } from "@codemirror/lint";
import { SearchQuery, closeSearchPanel, findNext, findPrevious, openSearchPanel, search, setSearchQuery } from "@codemirror/search";
import { Annotation, EditorState } from "@codemirror/state";
import { EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/** On changes that came from the page, not from a person. */
const handedIn = Annotation.define();
const severities = ["error", "warning", "info"];
const PAIRED_LINES_MAX = 2000;

/** Opens an editor in an element. `told(what, line, column)` hears of "typed", "at" (the cursor), "left" and "apply". */
function open(host, text, [label, find], told) {
  // In a shadow root CodeMirror makes its style sheets in a way that the page's policy allows.
  const root = host.attachShadow({ mode: "open" });

  const listener = EditorView.updateListener.of((update) => {
    if (update.docChanged && !update.transactions.every((each) => each.annotation(handedIn))) told("typed", 0);
    if (update.focusChanged && !update.view.hasFocus) told("left", 0);
    if (update.transactions.some((each) => each.selection && !each.docChanged && !each.annotation(handedIn))) {
      const { head } = update.state.selection.main;
      const line = update.state.doc.lineAt(head);
      told("at", line.number, head - line.from + 1);
    }
  });
  const announce = (command) => (view) => {
    const moved = command(view);
    const at = markAt(view.state);
    forEachDiagnostic(view.state, ({ message, number }) => {
      if (number === at) view.dispatch({ effects: EditorView.announce.of(message) });
    });
    return moved;
  };
  const keys = [
    { key: "Mod-Enter", run: () => (told("apply", 0), true) },
    { key: "F8", run: announce(nextDiagnostic), shift: announce(previousDiagnostic), preventDefault: true },
    { key: "Mod-f", run: openSearchPanel, preventDefault: true },
    { key: "F3", run: findNext, shift: findPrevious, preventDefault: true },
    commands.indentWithTab,
  ];
  const view = new EditorView({
    parent: root,
    root,
    state: EditorState.create({
      doc: text,
      extensions: [
        json(),
        syntaxHighlighting(highlighting),
        lineNumbers(),
        EditorView.lineWrapping,
        highlightActiveLine(),
        lintGutter(),
        commands.history(),
        search({ top: true, createPanel: (view) => findPanel(view, find) }),
        keymap.of([...keys, ...commands.historyKeymap, ...commands.defaultKeymap]),
        EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
        listener,
        theme,
      ],
    }),
  });
  // From outside the host is all there is to be seen.
  host.focus = () => view.focus();
  host.blur = () => view.contentDOM.blur();
  // Tab leaves the field until somebody presses Ctrl+M in it.
  view.setTabFocusMode(true);
  view.focus();
  const resizes = keepCursorInView(view);

  return {
    text: () => view.state.doc.toString(),
    length: () => view.state.doc.length,
    close: () => (resizes.disconnect(), view.destroy()),
    select(line, column, focus) {
      const { from, to } = range(view.state.doc, line, column);
      const quote = Number(to - from > 1 && view.state.sliceDoc(from, from + 1) === '"');
      view.dispatch({
        selection: { anchor: from + quote, head: to - quote },
        effects: EditorView.scrollIntoView(from, { y: "center" }),
        annotations: handedIn.of(true),
      });
      if (focus) view.focus();
    },
    replace(next) {
      view.dispatch({
        changes: differences(view.state.doc.toString(), next),
        annotations: [handedIn.of(true), commands.isolateHistory.of("full")],
      });
    },
    mark(places, messages) {
      const { doc } = view.state;
      const found = messages.map((message, at) => {
        const [severity, line, column] = places.subarray(3 * at);
        return { ...range(doc, line, column), severity: severities[severity], message, number: at };
      });
      view.dispatch(setDiagnostics(view.state, found));
    },
  };
}

/** A message below the text makes the editor shorter, which must not hide the line that is being edited. */
function keepCursorInView(view) {
  const pane = view.scrollDOM;
  let height = 0;
  const observer = new ResizeObserver(() => {
    const { top, bottom } = view.lineBlockAt(view.state.selection.main.head);
    const offset = view.documentPadding.top - pane.scrollTop;
    const hidden = bottom + offset - pane.clientHeight;
    if (hidden > 0 && top + offset < height && pane.clientHeight > 0) pane.scrollTop += Math.ceil(hidden);
    height = pane.clientHeight;
  });
  observer.observe(pane);
  return observer;
}

/** Number of the mark where the cursor is, else of the first one on its line; -1 without any. */
function markAt(state) {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(from);
  let [here, near] = [-1, -1];
  forEachDiagnostic(state, ({ number }, start, end) => {
    if (here < 0 && start <= from && to <= end) here = number;
    if (near < 0 && start >= line.from && start <= line.to) near = number;
  });
  return here < 0 ? near : here;
}

/** What stands at a place of the core, whose columns count characters. */
function range(doc, number, column) {
  const line = doc.line(Math.min(Math.max(number, 1), doc.lines));
  const before = [...line.text.slice(0, 2 * column)].slice(0, column - 1).join("");
  const token = /^(?:"(?:[^"\\]|\\.)*"|[\w.+-]+|.)/u.exec(line.text.slice(before.length));
  const from = line.from + before.length;
  return { from, to: from + (token ? token[0].length : 0) };
}

/** Changes line by line, because the cursor and the scroll position inside one long change would jump to its start. */
function differences(old, next) {
  const { from, to, insert } = difference(old, next, 0);
  const [before, after] = [old.slice(from, to), insert].map((text) => text.split("\n"));
  const paired = Math.min(before.length, after.length, PAIRED_LINES_MAX) - 1;
  const changes = [];
  let at = from;
  for (const [index, line] of before.slice(0, paired).entries()) {
    changes.push(difference(line, after[index], at));
    at += line.length + 1;
  }
  return [...changes, difference(old.slice(at, to), after.slice(paired).join("\n"), at)];
}

/** One change that makes the second text of the first, so that cursor and marks elsewhere stay. */
function difference(old, next, offset) {
  const shorter = Math.min(old.length, next.length);
  let from = 0;
  while (from < shorter && old.charCodeAt(from) === next.charCodeAt(from)) from += 1;
  let end = 0;
  while (end < shorter - from && old.charCodeAt(old.length - 1 - end) === next.charCodeAt(next.length - 1 - end)) end += 1;
  return { from: offset + from, to: offset + old.length - end, insert: next.slice(from, next.length - end) };
}

/** The browser's own search sees only the lines on the screen. */
function findPanel(view, label) {
  const dom = document.createElement("div");
  const field = document.createElement("input");
  field.placeholder = label;
  field.setAttribute("aria-label", label);
  field.setAttribute("main-field", "true");
  field.oninput = () => {
    view.dispatch({ effects: setSearchQuery.of(new SearchQuery({ search: field.value, literal: true })) });
  };
  field.onkeydown = (event) => {
    // Safari marks the Enter that confirms an input method's text only with this key code.
    if (event.isComposing || event.keyCode === 229) return;
    const command = { Enter: event.shiftKey ? findPrevious : findNext, F3: event.shiftKey ? findPrevious : findNext, Escape: closeSearchPanel };
    if (!Object.hasOwn(command, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    command[event.key](view);
  };
  dom.append(field);
  return { dom, top: true, mount: () => field.select() };
}

const highlighting = HighlightStyle.define([
  { tag: tags.propertyName, color: "var(--ink-2)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--entry)" },
]);

const theme = EditorView.theme({
  ".cm-activeLine": { backgroundColor: "var(--accent-soft)" },
  "&.cm-editor": { position: "absolute !important", inset: "0", color: "var(--ink)", fontSize: "inherit" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--font-mono)", lineHeight: "17px", scrollbarWidth: "thin" },
  ".cm-content": { padding: "6px 0", caretColor: "var(--ink)" },
  ".cm-line": { padding: "0 8px 0 4px" },
  ".cm-gutters": { color: "var(--ink-3)", backgroundColor: "transparent", border: "0" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "26px", padding: "0 2px 0 4px" },
  ".cm-gutter-lint": { width: "14px" },
  ".cm-gutter-lint .cm-gutterElement": { padding: "0" },
  ".cm-lint-marker": { width: "14px", height: "17px", textAlign: "center", fontWeight: "700" },
  ".cm-lint-marker-error": { content: "normal", color: "var(--surface)", backgroundColor: "var(--err-line)" },
  ".cm-lint-marker-error::before": { content: '"×"' },
  ".cm-lint-marker-warning": { content: "normal", color: "var(--diff)" },
  ".cm-lint-marker-warning::before": { content: '"▲"' },
  ".cm-lint-marker-info": { content: "normal", color: "var(--diff)" },
  ".cm-lint-marker-info::before": { content: '"≠"' },
  ".cm-lintRange": { backgroundImage: "none", paddingBottom: "0" },
  ".cm-lintRange-error": { textDecoration: "underline wavy var(--err-line)" },
  ".cm-lintRange-warning, .cm-lintRange-info": { textDecoration: "underline dotted var(--diff-line)" },
  ".cm-tooltip": { maxWidth: "420px", color: "var(--ink)", backgroundColor: "var(--surface)", border: "1px solid var(--line-2)", borderRadius: "var(--r-2)" },
  ".cm-diagnostic": { padding: "6px 8px", font: "var(--t-13)/1.4 var(--font-ui)", borderLeft: "3px solid var(--diff-line)" },
  ".cm-diagnostic-error": { borderLeftColor: "var(--err-line)" },
  ".cm-panels": { color: "var(--ink)", backgroundColor: "var(--surface)" },
  ".cm-panels-top": { borderBottom: "1px solid var(--line)" },
  ".cm-panel input": { width: "100%", height: "28px", padding: "0 8px", border: "0", color: "var(--ink)", background: "none", font: "var(--t-13) var(--font-ui)" },
  ".cm-searchMatch": { backgroundColor: "var(--accent-soft)", outline: "1px solid var(--accent)" },
  ".cm-searchMatch-selected, .cm-searchMatch-selected span": { backgroundColor: "var(--accent)", color: "var(--on-accent)" },
});

export default { open };
