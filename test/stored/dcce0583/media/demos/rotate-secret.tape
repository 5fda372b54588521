# A new password from hidden input, for all services that use the secret.
Output rotate-secret.svg
Set Scenario real-stacks
Set Columns 80
Set Rows 24

Hide
Type ":secrets"
Enter
Sleep 1s
Type "/smtp"
Enter
Show
Sleep 2s
Type ":rotate smtp_password"
Sleep 1s
Enter
Sleep 1s
Type "a-new-password"
Sleep 1s
Enter
Wait+Screen@10s /Create smtp_password_v2/
Sleep 7s
Type "y"
Sleep 6s
