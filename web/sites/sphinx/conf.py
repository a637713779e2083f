from pygments.lexers.special import TextLexer
from sphinx.highlighting import lexers

project = "Raft example"
html_static_path = ["_static"]
html_js_files = ["raft/embed.js"]
html_extra_path = ["quorum.raft"]
lexers["raft"] = TextLexer()
