// The part of `@nlpjs/neural` that `train.mjs` uses. The package has no types.

export class NeuralNetwork {
  constructor(settings: { iterations: number; learningRate: number; momentum: number; alpha: number });
  train(corpus: { input: Record<string, number>; output: Record<string, number> }[]): void;
  toJSON(): { features: string[]; intents: string[]; perceptrons: number[][] };
}
