// Reads the pods and the StatefulSet of a kaas release. Their labels are those of its Helm chart at 44f5471.
import type { Pod, Rollout } from "./archive.ts";
import { ProgramError } from "./program.ts";

/** Runs kubectl, and returns its output. */
type Kubectl = (...args: string[]) => Promise<string>;

export interface Workload {
  /** The name of the StatefulSet, which the chart's `fullnameOverride` and `nameOverride` change. */
  name: string;
  /** By broker id. */
  pods: Record<string, Pod>;

  /** Undefined if the StatefulSet could not be read. */
  rollout?: Rollout;
}

const NAME = "{.metadata.name}";
const RELEASE = "{.metadata.labels.app\\.kubernetes\\.io/instance}";
/** Only the listed fields are printed, because a pod's environment may hold secrets. */
const POD_FIELDS = {
  name: NAME,
  instance: '{.metadata.uid}/{.status.containerStatuses[?(@.name=="broker")].restartCount}',
  ready: '{.status.conditions[?(@.type=="Ready")].status}',
  deletedAt: "{.metadata.deletionTimestamp}",
  release: RELEASE,
  image: '{.spec.containers[?(@.name=="broker")].image}',
};
const STATEFUL_SET_FIELDS = {
  name: NAME,
  release: RELEASE,
  generation: "{.metadata.generation}",
  observedGeneration: "{.status.observedGeneration}",
  desiredReplicas: "{.spec.replicas}",
  replicas: "{.status.replicas}",
  updatedReplicas: "{.status.updatedReplicas}",
  currentRevision: "{.status.currentRevision}",
  updateRevision: "{.status.updateRevision}",
  strategy: "{.spec.updateStrategy.type}",
  partition: "{.spec.updateStrategy.rollingUpdate.partition}",
};

export async function readWorkload(kubectl: Kubectl, release: string): Promise<Workload> {
  // The StatefulSet is read first, so that the pods and the volume are newer than a rollout that it shows as finished.
  const sets = await list(kubectl, "statefulsets", STATEFUL_SET_FIELDS).catch((error) => {
    if (error instanceof ProgramError) return [];
    throw error;
  });
  const allPods = (await list(kubectl, "pods", POD_FIELDS)).flatMap((pod) => {
    const [, owner, ordinal] = /^(.+)-(\d+)$/.exec(pod.name) ?? [];
    return owner ? [{ ...pod, owner, ordinal }] : [];
  });
  const name = statefulSetOf(release, [...sets, ...allPods.map((pod) => ({ ...pod, name: pod.owner }))]);
  const pods: Record<string, Pod> = {};

  for (const { ordinal, instance, ready, deletedAt, image } of allPods.filter(({ owner }) => owner === name)) {
    // The rest of the image names a registry.
    pods[`kaas-${ordinal}`] = {
      ready: ready === "True" && deletedAt === "",
      instance,
      version: /[:@]([^/]+)$/.exec(image)?.[1],
    };
  }
  const set = sets.find((set) => set.name === name);
  return { name, pods, rollout: set && rolloutOf(set) };
}

/** The fields of each broker object of this kind. Kubernetes omits a count of 0, so such a field is empty. */
async function list<Field extends string>(kubectl: Kubectl, kind: string, fields: Record<Field, string>) {
  const format = `jsonpath={range .items[*]}${Object.values(fields).join(",")}{"\\n"}{end}`;
  const text = await kubectl("get", kind, "-l", "app.kubernetes.io/component=broker", "-o", format);
  return (text.match(/.+/g) ?? []).map((line) => {
    const cells = line.split(",");
    const entries = Object.keys(fields).map((field, index) => [field, cells[index] ?? ""]);
    return Object.fromEntries(entries) as Record<Field, string>;
  });
}

/** If no StatefulSet has the release's label, `release` may be the name of one. */
function statefulSetOf(release: string, known: { name: string; release: string }[]): string {
  const usual = `${release}-kaas`;
  const labelled = [...new Set(known.filter((set) => set.release === release).map(({ name }) => name))];
  if (labelled.includes(usual)) return usual;
  if (labelled.length > 1) throw new ProgramError("copy-several-sets", { items: labelled.join(", ") });
  return labelled[0] ?? [usual, release].find((name) => known.some((set) => set.name === name)) ?? usual;
}

function rolloutOf(set: typeof STATEFUL_SET_FIELDS): Rollout {
  return {
    generation: Number(set.generation),
    observedGeneration: Number(set.observedGeneration),
    desiredReplicas: Number(set.desiredReplicas),
    replicas: Number(set.replicas),
    updatedReplicas: Number(set.updatedReplicas),
    currentRevision: set.currentRevision,
    updateRevision: set.updateRevision,
    partition: set.strategy === "OnDelete" ? null : Number(set.partition),
  };
}
