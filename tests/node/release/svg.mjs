// What a program can rely on in a figure, however it is drawn.
const TAG = /<(\/?)([\w:-]+)((?:\s+[\w:-]+=(?:"[^"<]*"|'[^'<]*'))*)\s*(\/?)>/g;
const BARE_AMPERSAND = /&(?!(?:amp|lt|gt|quot|apos|#\d+|#x[\da-fA-F]+);)/;
const ACTIVE_OR_EXTERNAL = /<script|@import|(?:href=["']|url\(["']?)(?![#"']|data:)/;

/** The properties of an SVG file, and for each of `names` whether its text has it. */
export function drawn(svg, names = []) {
  const text = svg.replace(TAG, "\n");
  return {
    wellFormed: isWellFormed(svg),
    namespace: rootAttribute(svg, "xmlns"),
    sized: ["width", "height", "viewBox"].every((name) => rootAttribute(svg, name) !== undefined),
    titled: /<title>[^<]+<\/title>/.test(svg),
    selfContained: !ACTIVE_OR_EXTERNAL.test(svg),
    names: Object.fromEntries(names.map((name) => [name, text.includes(name)])),
  };
}

export function rootAttribute(svg, name) {
  return new RegExp(`^<svg[^>]*?\\s${name}="([^"]*)"`).exec(svg)?.[1];
}

/** One `svg` element, with balanced tags, quoted attributes and escaped text. */
export function isWellFormed(svg) {
  const open = [];
  let roots = 0;
  for (const [, closes, name, , isEmpty] of svg.matchAll(TAG)) {
    if (open.length === 0) roots++;
    if (closes && open.pop() !== name) return false;
    if (!closes && !isEmpty) open.push(name);
  }
  const isEscaped = !svg.replace(TAG, "").includes("<") && !BARE_AMPERSAND.test(svg);
  return /^<svg\s.*<\/svg>\s*$/s.test(svg) && roots === 1 && open.length === 0 && isEscaped;
}
