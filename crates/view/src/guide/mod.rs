//! Guidance for a live cluster: its verdict, what has just happened, and what to try next.
