// A classic script, which runs before the first paint. A module would let the system's theme flash up.
try {
  document.documentElement.dataset.theme = localStorage.getItem('millrace.theme') ?? 'system';
} catch {
  document.documentElement.dataset.theme = 'system'; // The browser blocks storage.
}
