//! Runs Kafka's scripts through the prefix of `--exec`, which usually leads into a broker's pod.

/// A script for `sh -c` that runs its arguments without the broker's ports, agents, heap size and log
/// files. JAAS settings stay. Without UTF-8, Java turns a group id that is not ASCII into question marks.
/// Without the JMX agent and the optimizing compiler, a short call takes half the CPU time.
pub const BESIDE_BROKER: &str = r#"unset JMX_PORT KAFKA_DEBUG KAFKA_HEAP_OPTS KAFKA_GC_LOG_OPTS KAFKA_LOG4J_OPTS;
    export KAFKA_JMX_OPTS=-Dnojmx KAFKA_JVM_PERFORMANCE_OPTS=-XX:TieredStopAtLevel=1;
    kept=$(printenv KAFKA_OPTS | sed -E "s/-(javaagent:|agentlib:|agentpath:|Dcom.sun.management)[^[:space:]]*//g");
    export LC_ALL=C.UTF-8 KAFKA_OPTS="$kept -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8"; exec "$@""#;

/// Matches the lines in which a JVM repeats its options, which may hold passwords. It ignores case, in JavaScript and `grep -E`.
pub const SECRET_LINES: &str = "Picked up |(^| )-[DX]|(password|secret|token)[a-z._-]* *=";

/// Defines `kafka_exec PROGRAM ARGUMENT...` for bash and zsh. It needs no stdin, and may be joined into
/// one line. Unlike kubectl and docker, ssh passes arguments through a shell, so it tests for that.
pub fn exec_function() -> String {
    format!(
        r#"kafka_exec() {{
  local quote="'\\''" prefix="${{KAFKA_EXEC:?}}";
  set -- sh -c '{BESIDE_BROKER}' sh "$@";
  [ "$(eval "$prefix printf %s 'a b'" < /dev/null)" = 'a b' ] || set -- "$(printf "'%s' " "${{@//\'/$quote}}")";
  eval "$prefix"' "$@"';
}}"#
    )
}
