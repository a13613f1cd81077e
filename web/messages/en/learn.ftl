learn-title = How do consumer groups work, and how do they fail?
learn-lead = Watch, predict, change a setting, and learn to recognize it on call.
learn-progress = { $correct } of { $count } answered correctly.
learn-unknown = There is no lesson named { $name }.
learn-number = Lesson { $number }
learn-start = Start with lesson { $number }
learn-continue = Continue with lesson { $number }
learn-predict = Predict
learn-correct = Correct
learn-incorrect = Incorrect
learn-actual = What happens
learn-remedy = What to do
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
learn-drill-hint = With that cause, the logs would show this:
learn-drill-fix = 3. Apply a fix
learn-drill-empty = Nothing was recorded during the incident.
learn-drill-worked = The fix worked: in a second run, the symptom is gone.
learn-drill-failed = The fix did not work: in a second run, the symptom remains.

learn-design = The design of kaas
