// @ts-check

/**
 * Defines `standalonePage()`, which returns the text of orrery.html for the Share menu to add a document to.
 * A site's app.js has its own definition (xtask/js/html.js). The single file copies itself before it renders.
 */
export function defineStandalonePage() {
  if ("standalonePage" in globalThis) return;
  const page = /** @type {Element} */ (document.documentElement.cloneNode(true));
  for (const data of page.querySelectorAll("script[type='application/json']")) data.remove();
  Object.assign(globalThis, { standalonePage: () => `<!doctype html>\n${page.outerHTML}` });
}
