// A parser for Prettier that leaves it only the paragraphs and lists of a Markdown file. Prettier has no option
// against padding tables, or against a blank line between a comment and the block that it names for a test.

/**
 * @typedef {{offset: number}} Point
 * @typedef {{type: string, value?: string, position: {start: Point, end: Point}}} Block
 * @typedef {{parse: (text: string, options: Options) => Promise<{children: Block[]}>}} Parser
 * @typedef {{plugins: {parsers?: {markdown?: Promise<Parser>}}[]}} Options
 */

/**
 * Replaces each run of other blocks by one block of HTML, which Prettier prints as it is.
 * @param {Block[]} blocks
 * @param {string} text
 */
function onlyProse(blocks, text) {
  /** @type {Block[]} */
  const result = [];
  for (const block of blocks) {
    if (block.type === "paragraph" || block.type === "list") {
      result.push(block);
    } else {
      const previous = result.at(-1)?.type === "html" ? result.pop() : undefined;
      const { start } = (previous ?? block).position;
      const { end } = block.position;
      result.push({ type: "html", value: text.slice(start.offset, end.offset), position: { start, end } });
    }
  }
  return result;
}

/**
 * @param {string} text
 * @param {Options} options
 */
async function parse(text, options) {
  // An import would not find Prettier, which is installed outside the project.
  const markdown = await options.plugins.map((plugin) => plugin.parsers?.markdown).find(Boolean);
  if (!markdown) {
    throw new Error("this version of Prettier has no built-in parser for Markdown");
  }
  const root = await markdown.parse(text, options);
  return { ...root, children: onlyProse(root.children, text) };
}

export const parsers = {
  prose: {
    astFormat: "mdast",
    parse,
    locStart: (/** @type {Block} */ block) => block.position.start.offset,
    locEnd: (/** @type {Block} */ block) => block.position.end.offset,
  },
};
