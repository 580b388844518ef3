// The site joins player-position.js and the player's other scripts into one, in which they share
// this name. Only Node has `module`.
declare const playerPosition: typeof import("../../crates/site/assets/player-position.js");
declare const module: { exports: unknown } | undefined;
