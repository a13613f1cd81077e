// @ts-check
/** The only error type that the package throws. See types.d.ts. */
export class OrreryError extends Error {
  /**
   * @param {string} message
   * @param {{ code: string, file?: string, path?: string, line?: number, column?: number, problems?: unknown }} details
   */
  constructor(message, { code, file, path, line, column, problems }) {
    super(message);
    this.code = code;
    for (const [name, value] of Object.entries({ file, path, line, column, problems })) {
      if (value !== undefined && value !== null) Object.assign(this, { [name]: value });
    }
  }
}
// Built-in errors also keep their name on the prototype.
Object.defineProperty(OrreryError.prototype, "name", { value: "OrreryError", configurable: true, writable: true });
