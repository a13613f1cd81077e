// Lessons on the command line: a symptom and a question, and after an answer the verdict of the simulation, the cause, what to do and what to look at.
import lessons from "./lessons.js";
import { play } from "./scenarios.js";

/** Languages of the lessons, the default one first. */
export const LANGUAGES = ["en", "zh"];

/** All lessons with their numbers. */
export function list(language) {
  const lines = lessons.map(({ title }, at) => `${String(at + 1).padStart(3)}  ${title[language]}`);
  return `${[...lines, "", WORDS[language].begin].join("\n")}\n`;
}

/** A lesson by its number, from 1, or by its name; undefined: there is none. */
export function lessonOf(wanted) {
  return lessons.find(({ name }, at) => name === wanted || String(at + 1) === wanted);
}

/** How many lessons there are. */
export const count = lessons.length;

/** What somebody sees, and what happens next? */
export function question(lesson, language) {
  const answers = lesson.answers.map(({ text }, at) => `  ${at + 1}  ${text[language]}`);
  const number = lessons.indexOf(lesson) + 1;
  const parts = [lesson.title[language], lesson.symptom[language], lesson.question[language], answers.join("\n"), WORDS[language].answer(number)];
  return `${parts.join("\n\n")}\n`;
}

/** Plays the lesson's scenario and tells whether an answer, from 1, is right, which one is, and why. */
export function verdict(lesson, answer, language) {
  const { answers, cause, remedy, checks } = lesson;
  const right = answers.findIndex(({ expect }) => {
    const { steps, ...head } = lesson.scenario;
    return play(JSON.stringify({ ...head, steps: [...steps, expect] }), {}).passed;
  });
  const isRight = right === answer - 1;
  const { yes, no, act, look } = WORDS[language];
  const said = isRight ? yes : `${no} ${answers[right].text[language]}`;
  const looks = checks.map((check, at) => `  ${at + 1}  ${check[language]}`);
  return { isRight, text: `${[said, cause[language], `${act} ${remedy[language]}`, `${look}\n${looks.join("\n")}`].join("\n\n")}\n` };
}

const WORDS = {
  en: {
    begin: "Begin with: kaas-orrery learn 1",
    answer: (number) => `Answer with: kaas-orrery learn ${number} --answer N`,
    yes: "Right, says the simulation.",
    no: "The simulation says:",
    act: "Now:",
    look: "To be sure, look at:",
  },
  zh: {
    begin: "开始：kaas-orrery learn 1 --lang zh",
    answer: (number) => `回答：kaas-orrery learn ${number} --lang zh --answer N`,
    yes: "正确，与模拟结果一致。",
    no: "模拟结果是：",
    act: "怎么办：",
    look: "如需确认，请检查：",
  },
};
