/** The content of build.json, which the site generator puts before the service worker. */
declare const BUILD: { id: string; pages: Record<string, string[]> };
