/** The content of build.json, which the site generator puts before the service worker. */
declare const BUILD: { id: string; pages: Record<string, string[]> };
/** The paths of the icons, which are kept with any page. */
declare const ICONS: string[];
/** The HTML that stands in for a page that is not kept, by language. */
declare const NOT_KEPT: { en: string; zh: string };
