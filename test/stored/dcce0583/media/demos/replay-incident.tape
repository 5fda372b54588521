# A recording of a bad evening: an update that fails, a machine that is lost, then the leader. Any moment of it, on every screen.
Output replay-incident.svg
Set Recording incident.jsonl
Set Columns 120
Set Rows 30

# It begins paused, with all of it as a line below.
Sleep 4s

# To the first event: an update of api begins. Five times as fast from there.
Right
Sleep 3s
Type@300ms "]]"
Type "\"
Sleep 9s
Type "\"
Sleep 3s

# When did the leader change?
Type "/"
Sleep 500ms
Type@120ms "leader"
Sleep 1s
Enter
Sleep 5s

# What there was in the slots of api, at that time.
Type "t"
Sleep 5s
Escape
Sleep 1s
End
Sleep 4s
