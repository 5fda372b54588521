# A quiet swarm. Then an update fails, and the first screen says what is broken, since when and why.
Output media/first-screen.svg
Set Scenario media/broken-update.yaml
Set Columns 80
Set Rows 24
Set LoopOffset 70%

Wait+Screen@30s /Problems/
Sleep 11s
