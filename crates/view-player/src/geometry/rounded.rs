//! Numbers for SVG, with as many digits as a screen can show. The standard library's exact
//! conversion of floats would be a twentieth of the page.

use std::fmt;

/// A number with a few digits after the point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rounded {
    /// The number times ten to the power of `digits`.
    scaled: i64,
    digits: u32,
}

/// A number that can be rounded.
pub trait Round {
    /// As a length on the screen: to a tenth of a pixel.
    fn px(self) -> Rounded;
    /// As a share or a scale: to a thousandth.
    fn precise(self) -> Rounded;
}

impl Round for f64 {
    fn px(self) -> Rounded {
        Rounded { scaled: (self * 10.0).round() as i64, digits: 1 }
    }

    fn precise(self) -> Rounded {
        Rounded { scaled: (self * 1_000.0).round() as i64, digits: 3 }
    }
}

impl fmt::Display for Rounded {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A frame writes thousands of these, and `write!` takes several times as long.
        let mut text = [0; 24];
        let mut at = 24;
        let mut rest = self.scaled.unsigned_abs();
        let mut put = |sign: u8| {
            at -= 1;
            text[at] = sign;
        };
        let unit = 10_u64.pow(self.digits);
        let mut place = if rest.is_multiple_of(unit) { self.digits } else { 0 };
        rest /= 10_u64.pow(place);
        while place <= self.digits || 0 < rest {
            put(b'0' + (rest % 10) as u8);
            rest /= 10;
            place += 1;
            if place == self.digits {
                put(b'.');
            }
        }
        if self.scaled < 0 {
            put(b'-');
        }
        f.write_str(str::from_utf8(&text[at..]).unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_written_with_the_digits_that_a_screen_can_show() {
        let px = |number: f64| number.px().to_string();
        assert_eq!(px(12.0), "12");
        assert_eq!(px(12.34), "12.3");
        assert_eq!(px(-0.26), "-0.3");
        assert_eq!(px(-0.01), "0");
        assert_eq!(px(f64::MIN), "-922337203685477580.8");
        assert_eq!(10.5_f64.precise().to_string(), "10.500");
        assert_eq!(0.0625_f64.precise().to_string(), "0.063");
        assert_eq!(0.001_f64.precise().to_string(), "0.001");
    }
}
