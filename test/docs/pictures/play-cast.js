/* In the page of players.test.ts. `given`: {text, seconds}; plays a recording to its end and tells the rows that are seen. */
const place = document.body.appendChild(document.createElement('div'))
const player = window.AsciinemaPlayer.create({ data: given.text }, place, { preload: true, fit: false })
player.addEventListener('ready', async () => {
  await player.seek(given.seconds)
  // It draws with the next frame of the page.
  setTimeout(() => tell(Array.from(place.querySelectorAll('.ap-term-text > *'), readLine)), 500)
})

/** Pieces with the cell that each begins in. */
function readLine(line) {
  return Array.from(line.children, piece => ({
    column: Number(piece.style.getPropertyValue('--offset')),
    text: piece.textContent,
  }))
}
