// Asks each kaas broker for its /healthz, from inside the pod in which the volume is read. That needs no further permission.

const FIELDS = ["heartbeat_age_ms", "controller_epoch", "assignment_version"];

/**
 * Takes the names of pods as its arguments, and prints one line for each on stderr, in the background.
 * The image has bash, but no HTTP client. It builds each address as kaas does for the controller's.
 */
export const ASK_BROKERS = `ask='exec 3<> "/dev/tcp/$1/$2" && printf "GET /healthz HTTP/1.0\\r\\n\\r\\n" >&3 && tail -n 1 <&3'
[ -z "$KAAS_HEADLESS_SVC" ] || for pod; do
  host=$pod.$KAAS_HEADLESS_SVC.$KAAS_NAMESPACE.svc.cluster.local
  printf '\\nkaas-orrery-healthz %s %s\\n' "kaas-\${pod##*-}" "$(timeout 1 bash -c "$ask" bash "$host" "\${KAAS_HEALTH_ADDR##*:}" 2> /dev/null)" >&2 &
done`;

/** By broker id, for those that have answered. */
export function healthzIn(stderr: string): Record<string, Record<string, number>> {
  const answers = [...stderr.matchAll(/^kaas-orrery-healthz (\S+) (\{.*"status".*\})$/gm)].map(([, id, body]) => {
    const numbers = [...body.matchAll(/"(\w+)":(\d+)/g)].filter(([, name]) => FIELDS.includes(name));
    return [id, Object.fromEntries(numbers.map(([, name, value]) => [name, Number(value)]))];
  });
  return Object.fromEntries(answers);
}
