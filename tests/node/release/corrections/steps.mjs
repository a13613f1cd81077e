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
];
