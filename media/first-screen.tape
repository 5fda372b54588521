# A rolling update climbs down the slots while a task of another service fails.
Output media/first-screen.svg
Set Scenario quiet-day
Set Columns 120
Set Rows 36

Hide
Down 5
Wait+Screen@60s /updating 4\/6/
Show
Wait+Screen@60s /storefront update completed/
Sleep 4s
