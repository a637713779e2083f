// The bundle's entry: the editors of exercises and of scenarios.

export { Editor } from './editor.js';
export { ScenarioEditor } from './scenario.js';
