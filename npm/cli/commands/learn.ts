import { Command } from "commander";
import { core } from "../../lib/core.js";
import { correctAnswer, course, lessons } from "../../lib/internal.js";
import { language as currentLanguage, sentence } from "../../lib/messages.js";
import { readAll, title } from "../document.ts";
import { ExitCode, print, printResult } from "../output.ts";
import { invalidValue, type Language, parseInteger, UsageError } from "../usage.ts";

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
  const lesson = all.find(({ name }) => name === wanted);
  if (lesson === undefined) throw invalidValue("lesson", wanted, all.map(({ name }) => name).join(", "));
  if (options.answer === undefined) {
    printQuestion(lesson, language);
    return;
  }
  await checkAnswer(lesson, parseInteger(options.answer, "--answer", 1, lesson.answers.length) - 1, language);
  print(`\n${whatFollows(lesson.name)}\n`);
}

/** The first chapter leads to the drills on kaas, and the last to the others. */
function whatFollows(name: string): string {
  const [path, ...others] = course().map(([, , names]) => names);
  const order = path.includes(name) ? path : others.flat();
  const next = order[order.indexOf(name) + 1];
  if (next !== undefined) return sentence("learn-next", { name: next });
  return sentence("drill-next", { seed: order === path ? "1 --flavor kaas" : "1" });
}

function printCourse(all: Lesson[], language: Language): void {
  const chapters = course();
  const width = Math.max(...all.map(({ name }) => name.length));
  const row = (name: string) => `  ${name.padEnd(width)}  ${all.find((one) => one.name === name)?.title[language]}`;
  const [[, , [first]]] = chapters;
  printParagraphs(
    ...chapters.map(([title, length, names]) =>
      [sentence("learn-chapter", { title, length }), ...names.map(row)].join("\n"),
    ),
    sentence("learn-begin", { name: first }),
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
  const diagnoses = readAll(core().lessonDiagnoses(name));
  printParagraphs(
    sentence(chosen === correct ? "learn-correct" : "learn-incorrect", { answer }, language),
    cause[language],
    ...(diagnoses.length > 0 ? [] : [sentence("learn-remedy", { remedy: remedy[language] }, language)]),
    `${sentence("learn-checks", {}, language)}\n${numbered(checks.map((check) => check[language]))}`,
  );
  if (diagnoses.length > 0) {
    print("\n");
    await printResult({ format: "text" }, diagnoses, () => [title(sentence("drill-diagnosis")), ...diagnoses]);
  }
  if (chosen !== correct) process.exitCode = ExitCode.checkFailed;
}

function numbered(items: string[]): string {
  return items.map((item, index) => `${String(index + 1).padStart(3)}  ${item}`).join("\n");
}

function printParagraphs(...paragraphs: string[]): void {
  print(`${paragraphs.join("\n\n")}\n`);
}
