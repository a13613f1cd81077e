import { Command } from "commander";
import { correctAnswer, course, lessonDiagnoses, lessons } from "../../lib/internal.js";
import { language as currentLanguage, sentence } from "../../lib/messages.js";
import { heading, title } from "../document.ts";
import { ExitCode, print, printResult } from "../output.ts";
import { invalidValue, type Language, parseInteger, UsageError } from "../usage.ts";
import { answerBlocks, asSection } from "../views/answer.ts";

interface Options {
  answer?: string;
}

type Lesson = ReturnType<typeof lessons>[number];

export function learnCommand(): Command {
  return new Command("learn")
    .summary(sentence("help-learn"))
    .description(sentence("help-learn-details"))
    .argument("[lesson]", sentence("help-learn-lesson"))
    .option("--answer <n>", sentence("help-learn-answer"))
    .action(learn);
}

async function learn(wanted: string | undefined, options: Options): Promise<void> {
  const language = currentLanguage();
  const all = lessons();
  if (wanted === undefined) {
    if (options.answer !== undefined) throw new UsageError("usage-missing", { name: "lesson" });
    printCourse(all, language);
    return;
  }
  const lesson = all.find(({ name }, index) => name === wanted || String(index + 1) === wanted);
  if (lesson === undefined) throw invalidValue("lesson", wanted, all.map(({ name }) => name).join(", "));
  if (options.answer === undefined) {
    printQuestion(lesson, language);
    return;
  }
  await checkAnswer(lesson, parseInteger(options.answer, "--answer", 1, lesson.answers.length) - 1, language);
  print(`\n${whatFollows(all, all.indexOf(lesson) + 1)}\n`);
}

/** The first chapter leads to the drills on kaas, and the last to the others. */
function whatFollows(all: Lesson[], number: number): string {
  const [path, ...others] = course().map(([, , numbers]) => numbers);
  const order = path.includes(number) ? path : others.flat();
  const next = order[order.indexOf(number) + 1];
  if (next !== undefined) return sentence("learn-next", { name: all[next - 1].name });
  return sentence("drill-next", { seed: order === path ? "1 --flavor kaas" : "1" });
}

function printCourse(all: Lesson[], language: Language): void {
  const chapters = course();
  const width = Math.max(...all.map(({ name }) => name.length));
  const row = (number: number) => `  ${all[number - 1].name.padEnd(width)}  ${all[number - 1].title[language]}`;
  const [[, , [first]]] = chapters;
  printParagraphs(
    ...chapters.map(([title, length, numbers]) =>
      [sentence("learn-chapter", { title, length }), ...numbers.map(row)].join("\n"),
    ),
    sentence("learn-begin", { name: all[first - 1].name }),
  );
}

function printQuestion({ name, title, symptom, question, answers }: Lesson, language: Language): void {
  printParagraphs(
    title[language],
    symptom[language],
    question[language],
    numbered(answers.map(({ text }) => text[language])),
    sentence("learn-answer", { name }, language),
  );
}

async function checkAnswer(
  { name, answers, cause, remedy, checks }: Lesson,
  chosen: number,
  language: Language,
): Promise<void> {
  const correct = correctAnswer(name);
  const answer = answers[correct].text[language];
  const diagnoses = lessonDiagnoses(name, language);
  printParagraphs(
    sentence(chosen === correct ? "learn-correct" : "learn-incorrect", { answer }, language),
    cause[language],
    ...(diagnoses.length > 0 ? [] : [sentence("learn-remedy", { remedy: remedy[language] }, language)]),
    `${sentence("learn-checks", {}, language)}\n${numbered(checks.map((check) => check[language]))}`,
  );
  if (diagnoses.length > 0) {
    print("\n");
    await printResult({ format: "text" }, diagnoses, () => [
      title(sentence("drill-diagnosis")),
      ...diagnoses.flatMap(([caption, one]) => [heading(caption), ...asSection(answerBlocks(one, false))]),
    ]);
  }
  if (chosen !== correct) process.exitCode = ExitCode.checkFailed;
}

function numbered(items: string[]): string {
  return items.map((item, index) => `${String(index + 1).padStart(3)}  ${item}`).join("\n");
}

function printParagraphs(...paragraphs: string[]): void {
  print(`${paragraphs.join("\n\n")}\n`);
}
