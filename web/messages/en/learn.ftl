learn-title = How do consumer groups work, and how do they fail?
learn-lead = This path is for someone who knows what a consumer group is.
learn-progress = { $length }. { $correct } of { $count } answered correctly.
learn-unknown = There is no lesson named { $name }.
learn-number = Lesson { $number }
learn-start = Start with lesson { $number }
learn-continue = Continue with lesson { $number }
learn-to-basics = New to consumer groups? Start with the basics
learn-to-drills = Try the five drills
learn-to-runbook = Open the runbook
learn-end = You have solved all five drills, which ends the path.
learn-solved = Solved
learn-drills-solved = { $solved } of { $count } drills solved.
learn-continue-drill = Continue with drill { $seed }
learn-predict = Predict
learn-correct = Correct
learn-incorrect = Incorrect
learn-actual = Right answer
learn-checks = How to confirm
learn-next = Next lesson
learn-tabs = Ways to learn
learn-course = Course

learn-runbook = Runbook
learn-search = Symptom, error message or log line
learn-guess = Only a guess: even the closest entry has just a part of your question.
learn-matches = { $count ->
    [0] No entry matches. Try fewer words, or paste the whole log into Diagnose.
    [one] 1 entry
   *[other] { $count } entries, most likely first
    }
learn-open-lesson = Open the lesson

learn-drills = Drills
learn-drill = Drill { $seed }
learn-drill-previous = Previous drill
learn-drill-next = Next drill
learn-drill-inspect = 1. Inspect the symptoms
learn-drill-chart = Chart
learn-drill-cause = 2. Name the cause
learn-drill-hint = With that cause, the evidence would be different.
learn-drill-fix = 3. Apply a fix
learn-drill-empty = Nothing was recorded during the incident.
learn-drill-worked = The fix worked: in a second run, the symptom is gone.
learn-drill-failed = The fix did not work: in a second run, the symptom remains.
learn-drill-diagnosis = What kaas-orrery answers before any repair
learn-drill-run = Run these actions
learn-drill-position = Action { $number }
learn-drill-order = 3. Choose actions, in their order
learn-drill-of-kaas = Drill { $seed } of { $count }
learn-drill-any = Incidents of any group
learn-drill-kaas = Incidents of kaas
learn-drill-kinds = Kind of drill

learn-design = The design of kaas
