// @ts-check

/**
 * Fails the build if a template or a generated file has changed, so that nothing ships half edited.
 * @param {string} text
 * @param {string} from
 * @param {string} to
 */
export function replaceOnce(text, from, to) {
  const parts = text.split(from);
  if (parts.length !== 2) throw new Error(`expected "${from}" once, found it ${parts.length - 1} times`);
  return parts.join(to);
}
