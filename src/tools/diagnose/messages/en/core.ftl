# shared
column-group = group
column-log-message = message
column-logged = time
# shared
column-member = member
column-role = role
column-source = line
diagnose-consequences = Consequences:
diagnose-coordinator = Coordinator in the volume or table: { $value }
diagnose-evidence = { $count ->
    [one] Evidence:
   *[other] Evidence ({ $count } lines in all):
}
diagnose-member = Consumer: { $value }
diagnose-others = Each further cause with its lines and steps
diagnose-timeline = Timeline
