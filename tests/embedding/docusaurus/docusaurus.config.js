export default {
  title: "Runbook",
  url: "http://localhost",
  baseUrl: "/docusaurus/",
  trailingSlash: true,
  presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
  scripts: [{ src: "https://HOST/embed.js", defer: true }],
  // For the folder of `figure --markdown`. The live story is a static file, and without
  // `pathname://` Docusaurus takes a link to it for a broken one. `../` undoes `trailingSlash`.
  staticDirectories: ["docs"],
  markdown: {
    preprocessor: ({ fileContent }) =>
      fileContent.replace("](incidents/", "](pathname://../incidents/"),
  },
};
