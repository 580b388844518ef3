export default {
  title: "Runbook",
  url: "http://localhost",
  baseUrl: "/docusaurus/",
  trailingSlash: true,
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
  scripts: [{ src: "https://HOST/embed.js", defer: true }],
  // Write `figure --markdown` into both docs/runbook and static/runbook. Without `pathname://`,
  // Docusaurus takes the link to a static page for a broken one. `../` undoes `trailingSlash`.
  markdown: {
    preprocessor: ({ filePath, fileContent }) =>
      filePath.includes("/docs/runbook/")
        ? fileContent.replace("](incidents/", "](pathname://../incidents/")
        : fileContent,
  },
};
