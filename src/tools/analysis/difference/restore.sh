#!/usr/bin/env bash
# Written by kaas-orrery. Commits the offsets in the CSV files beside it.
# Usage: bash restore.sh [--exec PREFIX] --bootstrap-server HOST:PORT [--command-config FILE]
# For kaas, then: kaas-orrery copy --release NAME | bash restore.sh --check
# It waits up to WAIT_SECONDS (600) for each group to be Empty, and can be run again.
# It restores up to RESTORE_JOBS groups at a time. That is 8, or 3 with --exec, because each needs a JVM beside the broker.
# Kafka's tool exits with 0 when it refuses a reset, so its output decides.
set -u -o pipefail
language=@language@ system=@system@
say() { if [ "$language" = Chinese ]; then echo "$2"; else echo "$1"; fi; }
KAFKA_EXEC=env jobs=${RESTORE_JOBS:-8} total=@total@ ended=0 failed=0 running= volume=
if [ "${1-}" = --exec ]; then KAFKA_EXEC=$2 jobs=${RESTORE_JOBS:-3}; shift 2; fi
[[ $jobs =~ ^[1-9][0-9]*$ ]] || { say "RESTORE_JOBS must be a number above 0." "RESTORE_JOBS 必须是大于 0 的数。" >&2; exit 2; }
connection=("${@:?$(say "give --bootstrap-server" "请提供 --bootstrap-server")}")

@kafka_exec@

# kafka TOOL ARGUMENT... < CSV: the tool reads its file twice, so the CSV is written where the tool runs.
kafka() {
  local run='PATH=$PATH:/opt/kafka/bin:/opt/bitnami/kafka/bin
    rows=$(cat)
    if [ -n "$rows" ]; then
      csv=$(mktemp || mktemp -p /dev/shm) && printf "%s\n" "$rows" > "$csv" || exit
      trap "rm \"\$csv\"" EXIT; set -- "$@" --from-file "$csv"
    fi
    "$(command -v "$1.sh" || echo "$1")" "${@:2}"'
  kafka_exec bash -c "$run" bash "$@" "${connection[@]}" 2>&1
}

# Prints TOPIC,PARTITION,OFFSET for each row of a table of the current group.
rows_of() {
  local table=$'\n'$1
  awk '$1 == "@" && $4 ~ /^[0-9]+$/ {print $2 "," $3 "," $4}' <<< "${table//$'\n'"$group "/$'\n'@ }"
}

# Prints the rows that the last reset lacks, or has with a lower offset. Kafka raises an expired offset.
missing() {
  awk -F, 'NR == FNR {at[$1, $2] = $3; next} !(($1, $2) in at) || at[$1, $2] < $3' <(echo "$result") - <<< "$rows"
}

# reset MODE ROWS: sets output and result, once the group has no members. For a Streams group, only the broker refuses.
# Unlike the tool's table, its CSV is the same in all releases.
reset() {
  while output=$(kafka kafka-consumer-groups --group="$group" --reset-offsets "$1" --export <<< "$2")
    [[ $output == *"can only be reset if"* || $output == *UnknownMemberIdException* ]]; do
    [ "$SECONDS" -lt "$deadline" ] || { fail "the group still has members." "该组仍有成员。"; return 1; }
    say "$file: waiting until the group is Empty. A static member stays until its session expires." "$file: 正在等待该组变为 Empty。静态成员会保留到会话过期。"
    sleep 5
  done
  result=$(tr -d '"\r' <<< "$output" | grep -aE '^[^ ,]+,[0-9]+,[0-9]+$' | sort) || { fail "the reset was refused." "重置被拒绝。"; return 1; }
}

quote() { grep -aviE '@secrets@' <<< "$1" >&2; }
# One write keeps the tool's output beside the name of its group.
fail() { printf '%s\n' "$(quote "$output" 2>&1; printf '%s: %s' "$file" "$(say "NOT restored: $1" "未恢复：$2")${3-}")" >&2; status=1; }
restored() { say "$file: restored." "$file: 已恢复。"; }

# kaas does not store a commit that equals its cache, so other offsets go first: lower ones, unless all are at the start.
commit_others() {
  local wanted=$result step
  for step in -1 1; do
    reset --execute "$(while IFS=, read -r topic partition at; do echo "$topic,$partition,$((at + step < 0 ? 0 : at + step))"; done <<< "$wanted")" || return
    [ "$result" = "$wanted" ] || break
  done
}

# commit [unlisted]: --describe does not show the offsets of an unlisted group.
commit() {
  local rows absent result deadline=$((SECONDS + ${WAIT_SECONDS:-600}))
  rm -f -- "$file.committed"
  rows=$(tr -d '\r' < "$file" | awk -F, 'NR == FNR {exists[$0]; next} $1 in exists' <(echo "$topics") -)
  absent=$(cut -d, -f1 < "$file" | sort -u | grep -vxFf <(echo "$topics"))
  [ -n "$rows" ] || { fail "it has no offset of an existing topic." "其中没有现存主题的 Offset。"; return; }
  reset --dry-run "$rows" || return
  [ -z "$(missing)" ] ||
    { fail "these offsets are beyond the end. If the topic was created again, set all of its offsets in the file to 0:" "这些 Offset 超出了日志末尾。如果主题被重建过，请把文件中该主题的所有 Offset 改为 0：" " $(missing)"; return; }
  say "$file: committing." "$file: 正在提交。" >&2
  [ "$system" != kaas ] || commit_others || return
  reset --execute "$rows" || return
  [ -z "$(missing)" ] || { fail "the reset was refused." "重置被拒绝。"; return; }
  if [ "${1-}" != unlisted ]; then
    output=$(kafka kafka-consumer-groups --group="$group" --describe < /dev/null)
    ! grep -qvxFf <(echo -; rows_of "$output") <<< "$result" || { fail "the group shows other offsets." "该组显示的 Offset 与文件不符。"; return; }
  fi
  grep -vxFf <(echo "$rows") <<< "$result" | while read -r row; do
    say "$file: Retention has deleted unread records before $row" "$file: 保留策略已删除此位置之前的未读记录：$row"
  done
  output=$absent
  [ -z "$absent" ] || { fail "these topics are deleted, or hidden by an ACL. If they are deleted, remove their rows and run this again." "这些主题已被删除，或被 ACL 隐藏。如果已删除，请移除对应的行后重新运行。"; return; }
  [ "$system" = kaas ] || { restored; return; }
  echo "$result" > "$file.committed" || exit 2
  say "$file: committed, but not checked yet." "$file: 已提交，但尚未检查。"
}

# Expects the committed offsets in the group's file, in the form in which kaas writes it.
check() {
  local whole='^\{"offsets":\{([^{}]*)\}(,.*\})?\}$' stored=
  [ -s "$file.committed" ] || { fail "this script has not committed it." "此脚本尚未提交它。"; return; }
  output=$(cat "$volume/__consumer_offsets/$stored_as.json" 2>&1)
  [[ $output =~ $whole ]] && stored=$(tr ',/:' '\n,,' <<< "${BASH_REMATCH[1]}" | tr -d '"')
  ! grep -qvxFf <(echo -; echo "$stored") < "$file.committed" ||
    { fail "its offsets file lacks these offsets. Check that its consumers are stopped, and analyze a new snapshot." "其 Offset 文件中没有这些 Offset。请确认其消费者已停止，并分析一份新快照。"; return; }
  [[ $output != *'"pending":'* ]] ||
    { fail "its file has staged offsets of a transaction, which can replace the restored ones. Analyze a new snapshot, and follow its steps." "其文件中有事务暂存的 Offset，它们可能覆盖已恢复的 Offset。请分析一份新快照，并按其步骤操作。"; return; }
  restored
}

# Waits for the group that has been running longest.
collect() {
  wait "${running%% *}" || failed=$((failed + 1))
  running=${running#* } ended=$((ended + 1))
  [ -n "$volume" ] || [ "$total" = 1 ] || say "Groups done: $ended of $total, after $SECONDS s." "已处理 $ended 个组，共 $total 个，用时 $SECONDS 秒。" >&2
}

# restore GROUP FILE [unlisted [NAME_ON_VOLUME]]
restore() {
  local group=$1 stored_as=${4-$1} file output= status=0
  file=$(dirname -- "$0")/$2
  [ "$(wc -w <<< "$running")" -lt "$jobs" ] || collect
  { if [ -n "$volume" ]; then check; else commit "${@:3}"; fi; exit "$status"; } &
  running="$running$! "
}

finish() {
  while [ -n "$running" ]; do collect; done
  [ "$failed" = 0 ] || { say "Groups not restored: $failed. Do not start their consumers." "$failed 个组未恢复，请勿启动它们的消费者。" >&2; exit 1; }
}

if [ "$1" = --check ]; then
  volume=$(mktemp -d) && trap 'rm -rf "$volume"' EXIT && tar xzf - -C "$volume" || exit 2
else
  # Ctrl+C does not reach the jobs of a script.
  trap 'kill $running 2> /dev/null; exit 130' INT TERM
  say "Groups to restore: $total. Listing the topics." "需要恢复 $total 个组。正在列出主题。" >&2
  probe=$(kafka_exec cat <<< on) || exit 2
  [ "$probe" = on ] || { say "--exec must pass stdin on. Add -i to kubectl exec or docker exec." "--exec 必须转发 stdin。请给 kubectl exec 或 docker exec 加上 -i。" >&2; exit 2; }
  topics=$(kafka kafka-topics --list < /dev/null) || { quote "$topics"; exit 2; }
fi

