// What the page uses of markdown-it. The server supplies the module itself: see serving/http/page.py.

export interface Token {
  type: string;
  tag: string;
  nesting: -1 | 0 | 1;
  content: string;
  children: Token[];
  attrGet(name: string): string;
}

/** `sCount` has the indentation of each line, and `blkIndent` that of the current block. */
type BlockState = { sCount: number[]; blkIndent: number };
export type BlockRule = (state: BlockState, line: number, end: number, isLookingAhead: boolean) => boolean;

export default class MarkdownIt {
  constructor(options: { html: boolean; linkify: boolean });
  block: { ruler: { before(next: string, name: string, rule: BlockRule, options: { alt: string[] }): void } };
  validateLink: (url: string) => boolean;
  disable(rules: string[]): void;
  parse(text: string, environment: {}): Token[];
  parseInline(text: string, environment: {}): Token[];
}
