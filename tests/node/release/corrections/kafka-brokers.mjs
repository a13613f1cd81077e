export default [
  {
    suite: "cluster",
    reason: "Brokers can be added to and removed from Apache Kafka. The release refused both steps.",
    correct(recorded) {
      recorded["kafka commands 20 add"] = { answers: [] };
      recorded["kafka commands 21 ListGroups"] = { events: [{ broker: "b2", api: "ListGroups", error: "NONE" }] };
      recorded["kafka commands 22 remove"] = { answers: [] };
      const { throws } = recorded["kafka bad steps 9 add"];
      for (const error of [throws, ...throws.problems]) {
        error.code = "error-broker-exists";
        delete error.path;
      }
    },
  },
];
