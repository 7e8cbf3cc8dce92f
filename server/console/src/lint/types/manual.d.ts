/** The records of the same names in the module manual, which writes them to sections.js. */
interface Section { page: string, title: string, heading: string, anchor: string, passages: Passage[] }
interface Passage { text: string, anchor: string, code: boolean, messages: string[][] }

declare const SECTIONS: Section[];
