# Taken into demo.tape; what it writes itself is not written.
Output opening.txt
Sleep 2s
Type "2"
