/*
 * In the page of svg.test.ts. `given`: pictures, each {svg, moments}; tells of each what it is, and the texts it shows at each
 * moment.
 */
readAll().then(tell)

async function readAll() {
  const read = []
  for (const picture of given) read.push(await readPicture(picture))
  return read
}

async function readPicture({ svg, moments }) {
  const parsed = new DOMParser().parseFromString(svg, 'image/svg+xml')
  const problem = parsed.querySelector('parsererror')?.textContent ?? null
  if (problem !== null) return { problem }
  const image = new Image()
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`
  await image.decode()
  const root = document.body.appendChild(document.importNode(parsed.documentElement, true))
  const found = { problem, ...lookAtImage(image), ...readScreens(root, moments) }
  root.remove()
  return found
}

/** As a page shows it that embeds it: how much of it is drawn on its background, and whether its corners are the page's. */
function lookAtImage(image) {
  const canvas = document.createElement('canvas')
  canvas.width = image.naturalWidth
  canvas.height = image.naturalHeight
  const context = canvas.getContext('2d')
  context.drawImage(image, 0, 0)
  const { data } = context.getImageData(0, 0, canvas.width, canvas.height)
  const pixels = Array.from(new Uint32Array(data.buffer))
  const most = Math.max(...Array.from(Map.groupBy(pixels, pixel => pixel).values(), same => same.length))
  return { width: canvas.width, height: canvas.height, drawnShare: 1 - most / pixels.length, hasCorners: data[3] === 0 }
}

function readScreens(root, moments) {
  // What is referred to cannot be asked where it is; copies in its place can.
  for (const use of root.querySelectorAll('use')) {
    use.replaceWith(root.querySelector(use.getAttribute('href')).cloneNode(true))
  }
  root.querySelector('defs').remove()
  const animations = document.getAnimations()
  for (const animation of animations) animation.pause()
  const screens = moments.map(moment => {
    for (const animation of animations) animation.currentTime = moment
    return readTexts(root)
  })
  // Where there is no monospace font.
  root.insertAdjacentHTML('beforeend', '<style>text { font-family: serif !important }</style>')
  return { animations: animations.length, screens, inSerif: readTexts(root) }
}

/** The texts that are to be seen, each with its place in cells, and how many pixels it is wider than it says. */
function readTexts(root) {
  const whole = root.getBoundingClientRect()
  const screen = root.querySelector('svg')
  const [left, top, width] = ['x', 'y', 'width'].map(name => Number(screen.getAttribute(name)))
  return Array.from(screen.querySelectorAll('text'), text => {
    const box = text.getBoundingClientRect()
    return {
      text: text.textContent,
      column: (box.left - whole.left - left) / 8,
      row: Math.floor((box.top + box.height / 2 - whole.top - top) / 17),
      excess: text.hasAttribute('textLength') ? box.width - Number(text.getAttribute('textLength')) : 0,
    }
  }).filter(({ column }) => column > -1 && column < width / 8)
}
