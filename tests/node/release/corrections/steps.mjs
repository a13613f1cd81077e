export default [
  {
    suite: "cluster",
    reason: "Apache Kafka refuses `read` and `sweep` as steps of kaas, not as unknown steps.",
    correct(recorded) {
      for (const step of ["2 read", "3 sweep"]) {
        const { throws } = recorded[`kafka commands ${step}`];
        for (const error of [throws, ...throws.problems]) error.code = "scenario-flavor-only";
      }
    },
  },
  {
    suite: "cluster",
    reason: "A Cluster takes client steps and network faults.",
    correct(recorded) {
      for (const flavor of ["kaas", "kafka"]) {
        for (const step of ["13 lose", "14 cut", "15"]) recorded[`${flavor} bad steps ${step}`] = { answers: [] };
      }
    },
  },
];
