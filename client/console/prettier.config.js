export default {
  printWidth: 120,
  // White space in a template becomes text, and the style sheets ask whether an element is :empty.
  embeddedLanguageFormatting: "off",
};
