// Asks each kaas broker for its /healthz, from inside the pod in which the volume is read. That needs no further permission.

const FIELDS = ["heartbeat_age_ms", "controller_epoch", "assignment_version"];

/**
 * Takes pairs of a broker's id and address as its arguments, and prints one line for each on stderr, in the background.
 * The image has bash, but no HTTP client. All pods of a StatefulSet have the same port.
 */
export const ASK_BROKERS = `ask='exec 3<> "/dev/tcp/$1/$2" && printf "GET /healthz HTTP/1.0\\r\\n\\r\\n" >&3 && tail -n 1 <&3'
while [ $# -gt 0 ]; do
  printf '\\nkaas-orrery-healthz %s %s\\n' "$1" "$(timeout 1 bash -c "$ask" bash "$2" "\${KAAS_HEALTH_ADDR##*:}" 2> /dev/null)" >&2 &
  shift 2
done`;

/** By broker id, for those that have answered. */
export function healthzIn(stderr: string): Record<string, Record<string, number>> {
  const answers = [...stderr.matchAll(/^kaas-orrery-healthz (\S+) (\{.*"status".*\})$/gm)].map(([, id, body]) => {
    const numbers = [...body.matchAll(/"(\w+)":(\d+)/g)].filter(([, name]) => FIELDS.includes(name));
    return [id, Object.fromEntries(numbers.map(([, name, value]) => [name, Number(value)]))];
  });
  return Object.fromEntries(answers);
}
